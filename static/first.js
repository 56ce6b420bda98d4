// The loading screen, shown until the page's code has loaded: the first lesson's picture and text, or the title and opening
// text of another lesson, with the progress of `download.js`. If loading fails, it shows a message and a link.
{
  const { search, hash } = location;
  const [query, behind] = [search, hash.slice(1)].map(text => new URLSearchParams(text));
  const kept = (where, key) => {
    try { return window[where].getItem(`zablab.${key}`); } catch { return null; }
  };
  const root = document.documentElement;
  const zh = /^zh/i.test(query.get('lang') || kept('localStorage', 'lang') || navigator.language);
  root.lang = zh ? 'zh-CN' : 'en';
  const theme = query.get('theme') || kept('localStorage', 'theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;

  const words = zh
    ? { loads: '正在载入……', starts: '载入后即开始……', slow: '仍在载入……', failed: '页面没有载入。', alone: '在单独的窗口中打开', again: '再试一次' }
    : { loads: 'Loading…', starts: 'Starts once loaded…', slow: 'Still loading…', failed: 'The page did not load.', alone: 'Open it in its own window', again: 'Try again' };
  const { first, titles } = JSON.parse(document.getElementById('first-titles').textContent);
  const [asked, ui] = [query.get('s'), query.get('ui')];
  const bare = hash.length < 2 && !query.has('at') && !query.has('lesson') && !query.has('practice');
  const story = ui === 'story' || !ui && (asked || kept('localStorage', 'view') !== 'full');
  const plain = !query.has('density') && !kept('sessionStorage', `run${search}`);

  const [wide, high] = [innerWidth, innerHeight];
  const size = wide < 640 ? 'phone' : wide <= 860 || high <= 560 || wide <= 1100 && high <= 680 ? 'frame' : high <= 820 ? 'low' : high < 1000 ? 'laptop' : 'tall';
  const element = (name, properties) => Object.assign(document.createElement(name), properties);
  const bar = element('progress', { className: 'download' });
  bar.setAttribute('aria-label', words.loads);
  if (bare && story && plain && (asked ?? first) === first) {
    const place = document.body.appendChild(element('div'));
    for (const part of ['defs', `${size}-${root.lang}`]) {
      place.append(document.getElementById(`first-${part}`).content.cloneNode(true));
    }
    place.querySelector('main').append(bar);
  } else {
    const id = query.has('lesson') || query.has('practice') || behind.has('lesson') || behind.has('live') ? '' : asked ?? (bare ? first : behind.has('run') ? '' : 'happy-path');
    const isBundled = Object.hasOwn(titles, id);
    const title = element('h1', { className: 'story-title', textContent: isBundled ? titles[id][zh ? 1 : 0] : 'ZabLab' });
    const place = document.body.appendChild(element('main', { className: 'coming' }));
    place.append(title, bar, element('p', { className: 'loads' }));
    const showOpening = async () => {
      const response = await fetch(`./scenarios/${id}.opening.json`);
      const paragraphs = (await response.json())[zh ? 1 : 0];
      title.after(...paragraphs.map(textContent => element('p', { className: 'opening', textContent })));
    };
    // The lesson works without this text, so its failure is not reported.
    if (isBundled) showOpening().catch(() => {});
  }

  const say = (text, link) => {
    const loads = document.querySelector('.loads');
    if (!loads || root.dataset.ready) return;
    loads.textContent = text;
    if (!link) return;
    const framed = parent !== window;
    const a = document.createElement('a');
    a.textContent = framed ? words.alone : words.again;
    a.href = location.href;
    if (framed) a.target = '_blank';
    else a.onclick = () => location.reload();
    loads.append(' ', a);
  };
  let isPressed = false;
  let hasFailed = false;
  let stalled;
  // Trying again would restart the download, so that is offered only once nothing has arrived for a while.
  const showLoading = () => {
    if (hasFailed || !bar.isConnected) return;
    say(isPressed ? words.starts : words.loads);
    clearTimeout(stalled);
    stalled = setTimeout(() => say(words.slow, true), 15000);
  };
  showLoading();
  addEventListener('zablab-progress', ({ detail }) => {
    bar.value = detail;
    showLoading();
  });

  const button = document.querySelector('.onward');
  const failed = () => {
    hasFailed = true;
    clearTimeout(stalled);
    bar.remove();
    button?.remove();
    say(words.failed, true);
  };
  addEventListener('error', failed, true);
  addEventListener('unhandledrejection', failed);

  // A press on the still picture's main button is passed on to the real one. Several presses count as one, because the
  // reader has not seen what the first one does.
  const press = () => {
    isPressed = true;
    button.setAttribute('aria-disabled', 'true');
    showLoading();
  };
  if (button) {
    Object.assign(button, { disabled: false, onclick: press });
    button.dataset.kind = 'next';
  }
  new MutationObserver((_, observer) => {
    observer.disconnect();
    clearTimeout(stalled);
    if (!isPressed) return;
    const next = document.querySelector('[data-kind=next]');
    if (document.hasFocus()) next?.focus();
    next?.click();
  }).observe(root, { attributeFilter: ['data-ready'] });
}
