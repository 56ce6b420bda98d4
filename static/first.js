// The loading screen, shown until the page's code has loaded: the first picture and text, or the title of the requested
// lesson. If loading fails, it shows a message and a link.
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
    ? { loads: '正在载入……', slow: '仍在载入……', failed: '页面没有载入。', alone: '在单独的窗口中打开', again: '再试一次' }
    : { loads: 'Loading…', slow: 'Still loading…', failed: 'The page did not load.', alone: 'Open it in its own window', again: 'Try again' };
  const { first, titles } = JSON.parse(document.getElementById('first-titles').textContent);
  const [asked, ui] = [query.get('s'), query.get('ui')];
  const bare = hash.length < 2 && !query.has('at') && !query.has('lesson') && !query.has('practice');
  const story = ui === 'story' || !ui && (asked || kept('localStorage', 'view') !== 'full');
  const plain = !query.has('density') && !kept('sessionStorage', `run${search}`);

  const [wide, high] = [innerWidth, innerHeight];
  const size = wide < 640 ? 'phone' : wide <= 860 || high <= 560 || wide <= 1100 && high <= 680 ? 'frame' : high <= 820 ? 'low' : high < 1000 ? 'laptop' : 'tall';
  const place = document.createElement('div');
  if (bare && story && plain && (asked ?? first) === first) {
    for (const part of ['defs', `${size}-${root.lang}`]) {
      place.append(document.getElementById(`first-${part}`).content.cloneNode(true));
    }
  } else {
    const name = document.createElement('h1');
    const id = query.has('lesson') || query.has('practice') || behind.has('lesson') ? '' : asked ?? (bare ? first : behind.has('run') ? '' : 'happy-path');
    name.textContent = Object.hasOwn(titles, id) ? titles[id][zh ? 1 : 0] : 'ZabLab';
    name.className = 'story-title';
    const loads = document.createElement('p');
    loads.className = 'loads';
    place.append(name, loads);
    place.className = 'coming';
  }
  document.body.append(place);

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
  say(words.loads);
  const late = setTimeout(() => say(words.slow, true), 15000);
  const failed = () => { clearTimeout(late); say(words.failed, true); };
  addEventListener('error', failed, true);
  addEventListener('unhandledrejection', failed);
}
