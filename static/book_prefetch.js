// Fetches the simulator while an article of the site is read, so that a picture answers at once.
// The article runs the page's own download.js, and its frames take the wasm from there.
{
  const READING_MS = 3000;
  const page = new URL('../index.html', document.currentScript.src);
  const low = { priority: 'low' };
  let hasHeardFrame = false;
  const isWanted = () => page.protocol !== 'file:' && !navigator.connection?.saveData
    && document.querySelector('[data-frame]')
    && !hasHeardFrame && !document.querySelector('.figure-live');

  // A browser compiles a function when it first runs, so a second start is much quicker. This one
  // also brings the page's small files into the cache.
  const startUnseen = () => {
    const frame = Object.assign(document.createElement('iframe'), {
      src: document.querySelector('[data-frame]').dataset.frame,
      name: 'zablab-in-article',
      className: 'site-unseen',
      inert: true,
    });
    addEventListener('message', ({ source, data }) => {
      if (source === frame.contentWindow && data?.zablab?.painted) frame.remove();
    });
    document.body.append(frame);
  };
  const prefetch = async () => {
    // Only the page knows the names of its files, which change with each build.
    const response = await fetch(page, low);
    const index = new DOMParser().parseFromString(await response.text(), 'text/html');
    if (!isWanted()) return;
    const meta = index.querySelector('meta[name=zablab-wasm]');
    meta.content = new URL(meta.content, page);
    Object.assign(meta.dataset, low);
    const script = document.createElement('script');
    script.src = new URL(index.querySelector('[src*="/download"]').getAttribute('src'), page);
    document.head.append(meta, script);
    await new Promise(done => script.onload = done);
    await zablabWasm;
    if (isWanted()) startUnseen();
  };

  addEventListener('load', async () => {
    // The jump to a chapter that the address names is not the reader's scrolling.
    const start = scrollY;
    await Promise.all([
      new Promise(done => addEventListener('scroll', () => scrollY !== start && done())),
      new Promise(done => setTimeout(done, READING_MS)),
    ]);
    // After a failure, a pressed picture tries again, and says what is wrong.
    if (isWanted()) prefetch().catch(() => {});
  });

  // If a frame was first, the article keeps its wasm for the time after that picture is closed.
  addEventListener('message', async ({ source, origin, data }) => {
    if (origin !== page.origin || !data?.zablab) return;
    hasHeardFrame = true;
    const offer = data.zablab.painted && source?.zablabOffer;
    if (offer) window.zablabOffer ??= { ...offer, module: Promise.resolve(await offer.module) };
  });
}
