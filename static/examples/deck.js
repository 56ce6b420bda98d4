// A minimal slide deck: a clicker's keys step through the moments on a slide, then go to the next slide.
const steps = [...document.querySelectorAll('section, [data-at]')];
const slides = [...document.querySelectorAll('section')];
const frameOf = slide => slide.querySelector('iframe')?.contentWindow;
let current;

function show(wanted) {
  current = Math.min(Math.max(wanted, 0), steps.length - 1);
  const { at, reveal } = steps[current].dataset;
  const shown = steps[current].closest('section');
  for (const slide of slides) {
    slide.hidden = slide !== shown;
    frameOf(slide)?.postMessage(slide.hidden ? 'slide:stop' : { zablab: { at, reveal: reveal !== undefined } }, '*');
  }
  document.body.dataset.slide = slides.indexOf(shown) + 1;
  // The address keeps the place for a reload.
  history.replaceState(null, '', `#${current}`);
}

// A frame misses what it is told before it has started.
const started = new Set();
addEventListener('message', ({ source, data }) => {
  if (!data?.zablab?.ready || started.has(source)) return;
  started.add(source);
  show(current);
});

addEventListener('keydown', event => {
  if (['ArrowRight', 'PageDown', ' '].includes(event.key)) show(current + 1);
  else if (['ArrowLeft', 'PageUp'].includes(event.key)) show(current - 1);
  else return;
  event.preventDefault();
});
show(parseInt(location.hash.slice(1), 10) || 0);
