/* What a reader of a story cannot see, read, reach or press at this moment. */
(() => {
  const all = (css, root = document) => [...root.querySelectorAll(css)].filter(e => e.checkVisibility());
  const name = e => e.dataset.kind ? `${e.dataset.kind} ${e.dataset.id ?? ''}` : e.id || e.className || e.tagName;
  // A line is higher than its letters.
  const lines = element => {
    const range = new Range();
    range.selectNodeContents(element);
    const boxes = [...range.getClientRects()].filter(box => box.width > 6 && box.height > 2);
    return boxes.map(({ left, right, top, bottom }) => ({ left, right, top: top + 4, bottom: bottom - 4 }));
  };
  // Nothing is found at a point outside of the window, and something else at one that is cut off or covered.
  const shows = (element, { left, right, top, bottom }) =>
    [[left + 3, top + 1], [right - 3, bottom - 1]].every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
  const isWhole = (element, around = element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return shows(around, { left, right, top: top + 2, bottom: bottom - 2 });
  };
  const found = [];

  const controls = all('.act :is(button, a), .opt, .stopbar button, .lecture-option, .lecture-key, .open-whole, .layout-switch, .layout-row button');
  if (!controls.some(e => e.matches('[data-kind=next], [data-kind=hall]'))) found.push('no main button');
  if (all('.reader').length !== document.querySelectorAll('[data-kind=tool][data-id=open]').length) found.push('no way out of the frame');
  for (const control of controls) {
    if (!isWhole(control)) found.push(`${name(control)} is hidden`);
    if (control.scrollHeight > control.clientHeight + 2) found.push(`${name(control)} is too low for its words`);
  }
  for (const stem of all('#stem, .lecture h1')) {
    if (!lines(stem).every(line => shows(stem, line))) found.push('the question is cut');
  }

  const [text] = all('.prose');
  const style = getComputedStyle(text);
  if (!isWhole(text) || text.scrollWidth > text.clientWidth) found.push('the text is cut');
  if (text.scrollHeight > text.clientHeight + 2) {
    if (style.overflowY !== 'auto' || text.tabIndex < 0) found.push('the text cannot be scrolled');
    if (text.clientHeight < 2.6 * parseFloat(style.fontSize)) found.push(`the text has only ${text.clientHeight} px`);
  }
  for (const head of all('.mine')) if (!isWhole(head)) found.push('the reply is out of sight');

  const stages = all('svg.stage', document.querySelector('.pictures'));
  const [map] = all('.map-body');
  if (map && (!isWhole(map) || map.clientHeight < 120)) found.push('the map is cut');
  if (stages.length === 0 && !map) found.push('no stage');
  for (const stage of stages) {
    if (!isWhole(stage, stage.parentElement)) found.push('the stage is cut');
    const size = label => (({ a, b }) => Math.hypot(a, b))(label.getScreenCTM()) * parseFloat(getComputedStyle(label).fontSize);
    const labels = all('text', stage).filter(label => label.textContent.trim());
    const small = labels.find(label => size(label) < 10.95);
    if (labels.length === 0) found.push('the stage is empty');
    if (small) found.push(`"${small.textContent}" has ${size(small).toFixed(1)} px`);
    if (labels.some(label => label.textContent.trim() === '…')) found.push('a label is only an ellipsis');
  }
  if (document.documentElement.scrollHeight > innerHeight) found.push('the page scrolls');
  return found.join('; ');
})()
