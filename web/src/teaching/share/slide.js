// Keeps the frame on a reveal.js slide at the last visible fragment. The lines are joined, so each needs its semicolon.
(slide => {
  const frame = slide.querySelector('iframe');
  const tell = zablab => frame.contentWindow.postMessage({ zablab }, '*');
  let ready, shown;
  const show = () => {
    const step = [...slide.querySelectorAll('.fragment.visible')].pop() || slide;
    if (!ready || step === shown) return;
    shown = step;
    tell({ at: step.dataset.at, reveal: 'reveal' in step.dataset });
  };
  // A jump to another slide changes the fragments without an event.
  new MutationObserver(show).observe(slide, { subtree: true, attributeFilter: ['class'] });
  // After a reload, the deck restores its fragment before the frame can receive messages.
  addEventListener('message', event => {
    if (event.source === frame.contentWindow && event.data.zablab?.ready) { ready = true; show(); }
  });
  frame.onload = () => { ready = shown = null; tell({}); };
})(document.currentScript.parentNode);
