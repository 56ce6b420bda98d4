// Lets the ZabLab frames of a page grow, and keeps those on reveal.js slides at the last visible
// fragment. It may be included more than once, and also serves frames that are added later.
//
// Share joins these lines for a site that lacks this file, so each statement needs its semicolon.
{
  const frames = () => [...document.querySelectorAll('iframe[src*="ui=embed"]')];
  const tell = (frame, zablab) => frame.contentWindow?.postMessage({ zablab }, '*');

  // A frame never shrinks again, because its button and the text below it would move with every
  // chapter. It stays lower than the window, so that the picture and the button are seen together.
  const grow = (frame, wanted) => {
    const lacking = Math.round(Math.min(wanted, 0.9 * innerHeight)) - frame.clientHeight;
    // The page's style sheet decides whether `height` includes a border, so add the difference.
    if (lacking > 0 && frame.clientHeight > 0) {
      frame.height = parseInt(getComputedStyle(frame).height, 10) + lacking;
    }
  };

  const followers = new WeakMap();
  // Returns a function to call whenever the frame says that it is ready for messages.
  const follow = (frame, slide) => {
    let ready, shown;
    const show = () => {
      const step = [...slide.querySelectorAll('.fragment.visible[data-at]')].pop() || slide;
      if (!ready || step === shown) return;
      shown = step;
      tell(frame, { at: step.dataset.at, reveal: 'reveal' in step.dataset });
    };
    // A jump to another slide changes the fragments without an event.
    new MutationObserver(show).observe(slide, { subtree: true, attributeFilter: ['class'] });
    frame.addEventListener('load', () => { ready = shown = null; tell(frame, {}); });
    return () => { ready = true; show(); };
  };

  addEventListener('message', ({ source, data }) => {
    const frame = data?.zablab && frames().find(frame => frame.contentWindow === source);
    if (!frame) return;
    const { height, ready } = data.zablab;
    const slide = frame.closest('section[data-zablab]');
    if (slide && ready) {
      if (!followers.has(frame)) followers.set(frame, follow(frame, slide));
      followers.get(frame)();
    }
    if (!slide && Number.isFinite(height)) grow(frame, height);
  });
  // A frame may have started before this script.
  for (const frame of frames()) tell(frame, {});
}
