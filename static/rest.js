
// Loads the second part of the wasm, which has the code that the first lesson does not run. `cargo xtask build`
// appends this to the page's script. The second part loads at the end of the lesson, or when the reader moves to a
// control outside of it. It loads at once if the page starts elsewhere.
const rest = (() => {
  // A page that was saved as one file has no such element, because it contains the second part.
  const place = document.querySelector('meta[name=zablab-rest]')?.content;
  let first;
  let here = false;
  const imports = () => ({ ...rest.imports, first });
  // If `need` comes in between, the part is instantiated twice. That is harmless, because it has only constant data.
  const put = async module => {
    if (!here) await WebAssembly.instantiate(module, imports());
    here = true;
  };
  const compiled = async () => {
    const answer = await fetch(place);
    if (!answer.ok) throw new Error(`${place}: ${answer.status}`);
    const streams = answer.headers.get('Content-Type') === 'application/wasm';
    return streams ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer());
  };
  let coming;
  const bring = () => coming ??= here ? Promise.resolve() : compiled().then(put).catch(() => {
    coming = undefined;
    addEventListener('online', bring, { once: true });
  });

  // `recovery.js` shows the notice.
  const failed = isFatal => dispatchEvent(new CustomEvent('zablab-rest-failed', { detail: { isFatal } }));

  // The controls and keys that `xtask/src/first_lesson.js` uses, which work without the second part.
  const CONTROLS = '.tell *, .stops *, .keys *, [data-id=lang]';
  const KEYS = /^(Arrow.*|Page.*|Home|End|Tab|Shift|Control|Alt|Meta|Enter|Escape|F\d+|[ ,.a-dklw1-9])$/i;
  const isAtEnd = () => document.querySelector('[data-kind=end]');
  const leavesLesson = ({ key, target, ctrlKey, metaKey, altKey }) => {
    const control = target.closest?.('button');
    // At the lesson's end, these keys may need the second part. Space on a button is handled as the click that it causes.
    const goesOn = /^(ArrowRight|PageDown|End|[k.])$/i.test(key) || key === ' ' && !control;
    if (key) return !(ctrlKey || metaKey || altKey) && (!KEYS.test(key) || goesOn && isAtEnd());
    return control && (!control.matches(CONTROLS) || control.closest('[data-kind=end]'));
  };

  // An event that needs the second part is held back and replayed after loading, so that the page does not freeze in
  // `need`. The lesson goes on meanwhile, and also if loading fails.
  let held = [];
  const hold = async event => {
    event.preventDefault();
    event.stopImmediatePropagation();
    const isWaiting = held.length > 0;
    // Every message of a host counts, but only the last of a reader's presses.
    held = [...held.filter(it => it.type === 'message'), event];
    if (isWaiting) return;
    const loads = document.body.appendChild(document.createElement('p'));
    loads.className = 'toast';
    loads.style.cssText = 'top: 56px; bottom: auto';
    loads.dataset.kind = 'loading';
    loads.setAttribute('role', 'status');
    loads.textContent = document.documentElement.lang.startsWith('zh') ? '正在载入……' : 'Loading…';
    // A short wait shows nothing.
    loads.animate({ opacity: [0, 0] }, 200);
    await bring();
    loads.remove();
    const events = held.splice(0);
    if (!here) return failed(false);
    for (const it of events) it.target.dispatchEvent(new it.constructor(it.type, it));
  };
  const watch = () => {
    const on = (names, listener) => names.forEach(name => addEventListener(name, event => here || listener(event), true));
    on(['pointerover', 'focusin'], event => leavesLesson(event) && bring());
    on(['click', 'keydown'], event => leavesLesson(event) && hold(event));
    on(['popstate'], hold);
    on(['message'], event => parent !== window && event.source === parent && hold(event));
    // The browser repeats `dragover`, so the page sees it after loading. A drop cannot be replayed.
    on(['dragover'], event => {
      event.preventDefault();
      event.stopImmediatePropagation();
    });
    addEventListener('dragenter', bring);
    // Load at the end of the lesson. In a frame load right away, because the host may ask for anything at any time.
    new MutationObserver((_, chapters) => {
      if (parent === window && !isAtEnd()) return;
      chapters.disconnect();
      bring();
    }).observe(document.documentElement, { attributeFilter: ['data-chapter', 'data-playback'] });
  };

  // A reader who once chose "Show more" starts with views that the first lesson does not use.
  const showsMore = () => {
    try { return localStorage.getItem('zablab.more'); } catch { return false; }
  };
  const showsList = / list$/.test(history.state);

  return {
    imports: undefined,
    early: place && (document.querySelector('.coming') || showsMore() || showsList) ? compiled() : undefined,
    async begins(exports) {
      first = exports;
      if (rest.early) await put(await rest.early);
      else if (place) watch();
    },
    // The last resort, for files that are dropped before the second part is here, and for code that the lesson
    // reaches although no playthrough of the build did. A wasm call cannot await, so everything here is synchronous.
    need() {
      if (here) return;
      const request = new XMLHttpRequest();
      request.open('GET', place, false);
      request.overrideMimeType('text/plain; charset=x-user-defined');
      try {
        request.send();
        const signs = request.responseText;
        const bytes = new Uint8Array(signs.length);
        for (let at = 0; at < bytes.length; at += 1) bytes[at] = signs.charCodeAt(at);
        new WebAssembly.Instance(new WebAssembly.Module(bytes), imports());
        here = true;
      } catch (error) {
        failed(true);
        throw error;
      }
    },
  };
})();
