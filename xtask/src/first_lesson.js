
// Appended to the page's script: plays the first lesson to its end and records which functions and branches of the
// instrumented wasm ran. Chromium runs on virtual time, which does not wait for downloads, so files are read
// synchronously. Every reading of the clock advances it, so that the code for exhausted time slices runs too.
let late = 0;
for (const clock of [Date, performance]) {
  const now = clock.now.bind(clock);
  clock.now = () => now() + (late += 4);
}
// Animation frames do not follow virtual time, so timers replace them. Reader "c" simulates a slow machine.
window.requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), reply === 'c' ? 700 : 60);
window.cancelAnimationFrame = asked => clearTimeout(asked);
// Observers report only when a real frame is drawn, which is a matter of luck under virtual time. So timers replace them too.
class TimedObserver {
  constructor(report) { this.report = report; }
  observe(element) {
    let before;
    this.timer = setInterval(() => {
      const size = [element.clientWidth, element.clientHeight].join();
      if (size !== before) this.report([new IntersectionObserverEntry()]);
      before = size;
    }, 100);
  }
  disconnect() { clearInterval(this.timer); }
}
window.ResizeObserver = window.IntersectionObserver = TimedObserver;
window.IntersectionObserverEntry = class { isIntersecting = true; };

const reply = new URLSearchParams(location.search).get('reply') ?? 'a';
// The reader who skips the question simulates a returning visitor.
const kept = { hints: 'seen', lang: 'en', theme: 'dark', view: 'story', 'done.leader-dies': 'yes' };
if (reply === 'skip') for (const key in kept) localStorage.setItem(`zablab.${key}`, kept[key]);

const request = new XMLHttpRequest();
request.open('GET', './marked.wasm', false);
request.overrideMimeType('text/plain; charset=x-user-defined');
request.send();
const marked = Uint8Array.from(request.responseText, sign => sign.charCodeAt(0));
window.fetch = async address => {
  const lesson = new XMLHttpRequest();
  lesson.open('GET', address, false);
  lesson.overrideMimeType('text/plain; charset=utf-8');
  lesson.send();
  return { ok: true, text: async () => lesson.responseText };
};
const { memory } = await __wbg_init({ module_or_path: marked });

const pause = ms => new Promise(done => setTimeout(done, ms));
const seen = css => [...document.querySelectorAll(css)].filter(item => item.getClientRects().length && !item.disabled);
const press = key => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
const ended = () => document.querySelector('[data-kind=end]');
const click = async item => {
  item?.focus();
  for (const name of ['pointerover', 'pointerdown', 'mousedown']) item?.dispatchEvent(new PointerEvent(name, { bubbles: true }));
  item?.click();
  await pause(50);
};
const stands = async () => {
  for (let turn = 0; turn < 600 && document.documentElement.dataset.playback === 'playing'; turn += 1) await pause(200);
  // The main button ignores a press that comes right after the story has stopped.
  await pause(500);
};
const type = async keys => {
  for (const key of keys) {
    press(key);
    await pause(50);
  }
};
// A page that is being closed cannot fetch the second part, so the code that runs then must be in the first one.
let isHidden = false;
Object.defineProperty(document, 'hidden', { get: () => isHidden });
const leaveAndReturn = async () => {
  for (isHidden of [true, false]) {
    for (const name of ['visibilitychange', 'pagehide']) dispatchEvent(new Event(name));
    await pause(100);
  }
};
// Does everything that a reader can do without leaving the lesson, see `static/rest.js`.
const lookAround = async () => {
  for (const term of seen('[data-kind=term]')) {
    await click(term);
    await type(['Escape']);
    await click(term);
    await click(document.body);
  }
  await click(seen('[data-kind=chapter]').findLast(stop => stop.ariaCurrent));
  await type(['ArrowUp', 'Tab', 'Escape', 'l', document.documentElement.dataset.chapter[0]]);
  await click(seen('[data-id=lang]')[0]);
  dispatchEvent(new Event('resize'));
  await leaveAndReturn();
  postMessage('');
};
const replayed = new Set();
if (reply === 'a') await leaveAndReturn();
for (let turn = 1; turn < 40 && !ended(); turn += 1) {
  await pause(500);
  await lookAround();
  if (seen('[data-kind=answer]').length) {
    await type(['ArrowRight', 'Enter']);
    await click(seen('[data-id=hint]')[0]);
    await type(['Escape']);
    if (reply === 'skip') await click(seen('[data-kind=skip]')[0]);
    await click(seen('[data-kind=answer]')[0]);
    await type([reply]);
    await click(seen('[data-kind=sure]').at(-1));
  }
  // Reader "b" replays each chapter once, and steps back and forth through it without waiting for the animation.
  const { chapter } = document.documentElement.dataset;
  if (reply === 'b' && !replayed.has(chapter)) {
    replayed.add(chapter);
    await type(['w']);
    await stands();
    await type([...','.repeat(8), ...'.'.repeat(8)]);
    await stands();
  }
  // With reduced motion a reader jumps from chapter to chapter or steps move by move. This one alternates.
  if (reply === 'skip' && turn % 2) {
    await click(seen('[data-id=steps]')[0] ?? seen('[data-kind=move][data-id=next]')[0]);
    for (let move = 0; move < 60 && seen('.ticks').length; move += 1) await type([',', '.', '.']);
    continue;
  }
  await click(seen('[data-kind=next]')[0]);
  if (reply === 'a') await leaveAndReturn();
  // Once, also pause, step and go back without waiting for playback.
  if (turn === 2) {
    await type(['k', 'k', '.', ',', 'PageDown', 'PageUp', 'k']);
    for (const id of ['pause', 'play']) await click(seen(`[data-id=${id}]`)[0]);
    await type([' ', ' ', 'ArrowLeft', 'w']);
    for (const id of ['back', 'again']) await click(seen(`[data-id=${id}]`)[0]);
  }
  await stands();
}
await type(['w']);
await stands();
await pause(3000);
if (ended()) document.body.dataset.ran = new Uint8Array(memory.buffer, {start}, {count}).join('');
