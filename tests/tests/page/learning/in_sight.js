/* What a reader of a story cannot see or press at this moment. With `whole`, all of the text must be in sight too. */
(({ whole, stage }) => {
  const all = css => [...document.querySelectorAll(css)].filter(e => e.checkVisibility());
  const name = e => e.dataset.kind ? `${e.dataset.kind} ${e.dataset.id ?? ''}` : e.id || e.className || e.tagName;
  // A line is higher than its letters.
  const lines = element => {
    const range = new Range();
    range.selectNodeContents(element);
    const boxes = [...range.getClientRects()].filter(box => box.width > 2 && box.height > 2);
    return boxes.map(({ left, right, top, bottom }) => ({ left, right, top: top + 4, bottom: bottom - 4 }));
  };
  // Nothing is found at a point outside of the window, and something else at one that is cut off or covered.
  const shows = (element, { left, right, top, bottom }) => [[left + 3, top + 1], [right - 3, bottom - 1]].every(([x, y]) => {
    const found = document.elementFromPoint(x, y);
    return found && (element.closest('.read') ?? element).contains(found);
  });
  const found = [];
  const controls = all('.act button, .opt, .stopbar button, .lecture-option, .lecture-key');
  if (!controls.some(e => e.matches('[data-kind=next], [data-kind=hall]'))) found.push('no main button');
  for (const control of controls) {
    const { left, right, top, bottom } = control.getBoundingClientRect();
    if (!shows(control, { left, right, top: top + 2, bottom: bottom - 2 })) found.push(`${name(control)} is hidden`);
    if (control.scrollHeight > control.clientHeight + 2) found.push(`${name(control)} is too low for its words`);
  }
  for (const text of all(whole ? '.read p, .read h2, .lecture h1, .lecture-text' : '#stem')) {
    const prose = text.closest('.prose');
    // A table or commands below the text may be longer than any frame.
    const scrolls = prose && !prose.querySelector('table, .code-block') && prose.scrollHeight > prose.clientHeight + 2;
    if (scrolls || !lines(text).every(line => shows(text, line))) found.push(`"${text.textContent.slice(0, 20)}" is cut`);
  }
  const pictures = document.querySelector('.pictures').getBoundingClientRect();
  const givesWay = pictures.height === 0 && document.querySelector('.read :is(table, .code-block)');
  if (pictures.height < stage && !givesWay) found.push(`the stage has ${Math.round(pictures.height)} px`);
  if (document.documentElement.scrollHeight > innerHeight) found.push('the page scrolls');
  return found.join('; ');
})
