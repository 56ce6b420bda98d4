/* Pairs of texts of which one is printed over the other, and texts of a story that leave the window. */
(() => {
  // Marks pass each other, a list scrolls under its head, and a notice lies on anything.
  const LIES_ON_TOP = '.gl, thead, .hint, .toast, .sr, defs';
  const both = (a, b) => ({
    left: Math.max(a.left, b.left), right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom),
  });
  const isSeen = box => box.right - box.left > 2 && box.bottom - box.top > 2;
  const clips = new Map([[document.body, { left: -1e6, top: -1e6, right: 1e6, bottom: 1e6 }]]);
  const clip = element => {
    if (!clips.has(element)) {
      const outer = clip(element.parentElement);
      clips.set(element, getComputedStyle(element).overflow === 'visible' ? outer : both(outer, element.getBoundingClientRect()));
    }
    return clips.get(element);
  };
  const [lines, found, range] = [[], [], new Range()];
  const texts = document.createTreeWalker(document.querySelector('.app'), NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    const element = text.parentElement;
    if (!text.data.trim() || element.closest(LIES_ON_TOP) || !element.checkVisibility({ visibilityProperty: true })) continue;
    range.selectNode(text);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // A line is higher than its letters.
      const box = both({ left, right, top: top + height / 6, bottom: bottom - height / 6 }, clip(element));
      const name = `${element.closest('[class]').getAttribute('class')} "${text.data.slice(0, 30)}"`;
      // The same words twice at one place are their own halo.
      const print = `${left} ${top} ${text.data}`;
      const under = lines.find(line => line.element !== element && line.print !== print && isSeen(both(line.box, box)));
      if (right > innerWidth + 1 && box.right >= innerWidth - 1 && element.closest('.stage')) found.push(`${name} leaves the window`);
      if (under) found.push(`${name} over ${under.name}`);
      lines.push({ element, box, name, print });
    }
  }
  return found.join('; ');
})()
