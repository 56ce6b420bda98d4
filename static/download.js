// Downloads and compiles the wasm, and reports the progress in `zablab-progress` events. The start script in Trunk.toml
// awaits `zablabWasm`.
//
// The frames of one page share a download. The HTTP cache cannot be relied on for that, because a host may forbid caching
// and a browser may start the same request twice. Frames of one origin can reach each other, whatever origin their host has.
{
  const meta = document.querySelector('meta[name=zablab-wasm]');
  const address = new URL(meta.content, document.baseURI).href;
  let progress = 0;
  const report = detail => {
    progress = detail;
    dispatchEvent(new CustomEvent('zablab-progress', { detail }));
  };

  // The build writes the size into the page, because Content-Length counts compressed bytes and the stream does not.
  const countBytes = async response => {
    const reader = response.body.getReader();
    for (let bytes = 0, chunk; !(chunk = await reader.read()).done;) {
      bytes += chunk.value.length;
      report(bytes / meta.dataset.bytes);
    }
  };
  const download = async () => {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`${address}: ${response.status}`);
    // A broken connection also fails the compilation, which reports it.
    countBytes(response.clone()).catch(() => {});
    const canStream = response.headers.get('Content-Type') === 'application/wasm';
    return canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
  };

  function* framesIn(frame) {
    yield frame;
    for (let at = 0; at < frame.length; at += 1) yield* framesIn(frame[at]);
  }
  // A window of another origin hides its prototype, and reading a property of it would throw.
  const offersModule = frame => Object.getPrototypeOf(frame) && frame.zablabOffer?.address === address;
  const offer = module => {
    const withdraw = () => delete window.zablabOffer;
    window.zablabOffer = { address, module, progress: () => progress };
    module.catch(withdraw);
    addEventListener('pagehide', withdraw);
    return module;
  };
  // Resolves to nothing if the other frame fails or is removed, as a slide show does with the slides that it leaves.
  const moduleOf = frame => {
    const waiting = new AbortController();
    const { signal } = waiting;
    report(frame.zablabOffer.progress());
    return new Promise(resolve => {
      frame.addEventListener('zablab-progress', event => report(event.detail), { signal });
      // The timer never fires if the whole page is being closed, so no new download starts then.
      frame.addEventListener('pagehide', () => setTimeout(resolve), { signal });
      frame.zablabOffer.module.then(resolve, () => resolve());
    }).finally(() => waiting.abort());
  };

  const load = async () => {
    const frame = [...framesIn(top)].find(offersModule);
    if (!frame) return offer(download());
    const module = await moduleOf(frame);
    return module ? offer(Promise.resolve(module)) : load();
  };
  // Removing this frame aborts its download, which is no error. The timer does not fire then.
  window.zablabWasm = load().catch(error => new Promise((_, fail) => setTimeout(fail, 0, error)));
}
