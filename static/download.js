// Downloads and compiles the wasm, and reports the progress in `zablab-progress` events. The start script in Trunk.toml
// awaits `zablabWasm`, and so does book_prefetch.js.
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

  const request = (file, signal) => fetch(file, { signal, priority: meta.dataset.priority });
  // Reports the progress from a copy of the response, and resolves to whether the body is gzip.
  // The sizes come from the build, because Content-Length may count other bytes than the stream.
  const watch = async response => {
    const reader = response.clone().body.getReader();
    let chunk = await reader.read();
    const isGzip = chunk.value?.[0] === 0x1f;
    const count = async total => {
      for (let bytes = 0; !chunk.done; chunk = await reader.read()) {
        bytes += chunk.value.length;
        report(Math.min(1, bytes / total));
      }
    };
    // A broken connection also fails the compilation, which reports it.
    count(isGzip ? meta.dataset.gzipBytes : meta.dataset.bytes).catch(() => {});
    return isGzip;
  };
  // Some hosts send a .gz file with a Content-Encoding, and the browser has unpacked it then.
  const compile = async response => {
    if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
    const [isGzip, type] = [await watch(response), 'application/wasm'];
    // A browser caches compiled code only for the response that it has fetched itself.
    if (!isGzip && response.headers.get('Content-Type') === type) {
      return WebAssembly.compileStreaming(response);
    }
    const { body } = response;
    const wasm = isGzip ? body.pipeThrough(new DecompressionStream('gzip')) : body;
    return WebAssembly.compileStreaming(new Response(wasm, { headers: { 'Content-Type': type } }));
  };
  const download = async signal => {
    // On a slow line, the wasm would take half of the bandwidth from the chapter of first.js.
    await Promise.race([window.zablabChapter, new Promise(done => setTimeout(done, 2000))]);
    // Only the real request tells whether the host compresses this file, perhaps better than gzip.
    const plain = new AbortController();
    signal?.addEventListener('abort', () => plain.abort());
    const response = await request(address, plain.signal);
    // IIS refuses a file whose type it does not know, and an error page may be compressed too.
    const isCompressed = response.ok && response.headers.has('Content-Encoding');
    if (isCompressed || !meta.dataset.gzipBytes) return compile(response);
    plain.abort();
    try {
      const module = await compile(await request(`${address}.gz`, signal));
      // Saving the page as one file fetches this address, and should find it in the cache.
      meta.content = `${address}.gz`;
      return module;
    } catch {
      // The timer does not fire in a frame that has been removed.
      await new Promise(done => setTimeout(done));
      return compile(await request(address, signal));
    }
  };
  // A reader can reload a frame, but not the prefetch that it waits for. So that one starts anew
  // when nothing arrives, and has more patience each time.
  const prefetch = async (patienceMs = 10000) => {
    const stalled = new AbortController();
    let timer;
    const wait = () => {
      clearTimeout(timer);
      if (progress < 1) timer = setTimeout(() => stalled.abort(), patienceMs);
    };
    addEventListener('zablab-progress', wait);
    report(0);
    try {
      return await download(stalled.signal);
    } catch (error) {
      if (!stalled.signal.aborted) throw error;
    } finally {
      removeEventListener('zablab-progress', wait);
      clearTimeout(timer);
    }
    return prefetch(2 * patienceMs);
  };

  function* framesIn(frame) {
    yield frame;
    for (let at = 0; at < frame.length; at += 1) yield* framesIn(frame[at]);
  }
  // A window of another origin hides its prototype, and reading a property of it would throw.
  const offersModule = frame => Object.getPrototypeOf(frame) && frame.zablabOffer?.address === address;
  const offer = module => {
    const withdraw = () => delete window.zablabOffer;
    window.zablabOffer = { address, module, meta, progress: () => progress };
    module.catch(withdraw);
    // A page that the browser keeps for its Back button still has the module when it returns.
    addEventListener('pagehide', ({ persisted }) => persisted || withdraw());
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
    if (!frame) return offer(meta.dataset.priority === 'low' ? prefetch() : download());
    const theirs = frame.zablabOffer.meta;
    const module = await moduleOf(frame);
    if (!module) return load();
    meta.content = theirs.content;
    return offer(Promise.resolve(module));
  };
  // Removing this frame aborts its download, which is no error. The timer does not fire then.
  window.zablabWasm = load().catch(error => new Promise((_, fail) => setTimeout(fail, 0, error)));
}
