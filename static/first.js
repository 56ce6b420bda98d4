// The loading screen. It shows the chapter that the address names, taken from the lesson's article,
// or else only a title, with the progress of download.js. If loading fails, it offers a link.
{
  const { search, hash } = location;
  const [query, fragment] = [search, hash.slice(1)].map(text => new URLSearchParams(text));
  const asked = key => fragment.get(key) ?? query.get(key);
  const kept = (where, key) => {
    try { return window[where].getItem(`zablab.${key}`); } catch { return null; }
  };
  const root = document.documentElement;
  const zh = /^zh/i.test(asked('lang') || kept('localStorage', 'lang') || navigator.language);
  root.lang = zh ? 'zh-CN' : 'en';
  const theme = asked('theme') || kept('localStorage', 'theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;

  const say = (english, chinese) => zh ? chinese : english;
  const words = {
    loads: say('Loading the simulator…', '正在载入模拟器……'),
    starts: say('Starts once loaded…', '载入后即开始……'),
    slow: say('Still loading…', '仍在载入……'),
    failed: say('The page did not load.', '页面没有载入。'),
    alone: say('Open it in its own window', '在单独的窗口中打开'),
    again: say('Try again', '再试一次'),
    read: say(innerWidth < 640 ? 'Read on' : 'Read the whole lesson', '阅读全文'),
  };

  // These lines follow `UrlSettings::read` of the lab. In doubt, they name no chapter.
  const { first, lessons } = JSON.parse(document.getElementById('first-lessons').textContent);
  const hasAny = (keys, names) => names.some(name => keys.has(name));
  const [ui, at, isFramed] = [query.get('ui'), asked('at'), parent !== window];
  const isFull = ui ? ui === 'full' || ui === 'min'
    : !query.has('s') && kept('localStorage', 'view') === 'full';
  const isElsewhere = hasAny(query, ['lesson', 'practice', 'course', 'search'])
    || hasAny(fragment, ['lesson', 'live', 'review', 'lessons', 'search', 'glossary', 'rules']);
  const id = query.get('s') ?? (hash || at || isFull ? '' : first);
  const [english, chinese, hasArticle] =
    !isElsewhere && Object.hasOwn(lessons, id) ? lessons[id] : ['ZabLab', 'ZabLab'];
  const isRestored = performance.getEntriesByType('navigation')[0]?.type !== 'navigate'
    && kept('sessionStorage', `run${search}`);
  const namesChapter = (at ? at.startsWith('beat:') : !isFull) && !isRestored
    && [...fragment.keys()].every(key => ['at', 'lang', 'theme', 'replay', 'rule'].includes(key));

  const element = (name, className, ...children) => {
    const made = Object.assign(document.createElement(name), { className });
    made.append(...children);
    return made;
  };
  const link = (text, href) =>
    Object.assign(element('a', '', text), { href, target: isFramed ? '_blank' : '' });
  const title = element('h1', ui === 'figure' ? 'sr' : 'story-title', say(english, chinese));
  const [loads, bar] = [element('p', 'loads'), element('progress', 'download')];
  bar.setAttribute('aria-label', words.loads);
  const head = element('div', 'coming-head', title);
  const status = element('div', 'coming-status', loads, bar);
  if (isFramed) {
    // A browser prints a frame without waiting for its simulator.
    const whole = location.href.replace(/\bui=(embed|figure)\b/, 'ui=story');
    const printed = link(whole.length < 120 ? whole : words.alone, whole);
    status.append(Object.assign(printed, { className: 'printed-link' }));
  }
  const screen = document.body.appendChild(element('main', 'coming', head, status));
  screen.classList.toggle('coming-figure', ui === 'figure');

  const offerRetry = text => {
    const retry = link(isFramed ? words.alone : words.again, location.href);
    if (!isFramed) retry.onclick = () => location.reload();
    loads.replaceChildren(text, ' ', retry);
  };
  let isPressed = false;
  let stalled;
  // Trying again restarts the download, so it is offered only once nothing has arrived for a while.
  const showLoading = () => {
    if (!bar.isConnected) return;
    loads.textContent = isPressed ? words.starts : words.loads;
    clearTimeout(stalled);
    stalled = setTimeout(offerRetry, 15000, words.slow);
  };
  showLoading();
  addEventListener('zablab-progress', ({ detail: progress }) => {
    bar.value = progress;
    showLoading();
    if (ui === 'figure' && isFramed) parent.postMessage({ zablab: { progress } }, '*');
  });
  const failed = () => {
    clearTimeout(stalled);
    status.replaceChildren(loads);
    offerRetry(words.failed);
  };
  addEventListener('error', failed, true);
  addEventListener('unhandledrejection', failed);

  // A press is passed on to the real button. Several presses count as one, because the reader has
  // not seen what the first one does.
  const mainButton = label => {
    const button = element('button', 'btn primary onward', label);
    button.onclick = () => {
      isPressed = true;
      button.setAttribute('aria-disabled', 'true');
      showLoading();
    };
    return button;
  };
  new MutationObserver((_, observer) => {
    observer.disconnect();
    clearTimeout(stalled);
    if (!isPressed) return;
    const next = document.querySelector('[data-kind=next]');
    if (document.hasFocus()) next?.focus();
    next?.click();
  }).observe(root, { attributeFilter: ['data-ready'] });

  // The stage as the player opens it: without the marks of a reply or a corrected run.
  const stageIn = drawing => {
    const stage = drawing.querySelector('svg');
    for (const extra of stage.querySelectorAll('.ink-answered')) extra.remove();
    stage.classList.add(...drawing.classList);
    return stage;
  };
  // Only the prose, a question's stem and the picture are taken, because a heading, a caption or a
  // reply may give an answer away. The page's own style sheet is enough for these.
  const showChapter = (article, address) => {
    const chapters = [...article.querySelectorAll('section.chapter')];
    const number = at ? chapters.findIndex(({ dataset }) => at === `beat:${dataset.chapter}`) : 0;
    const chapter = chapters[number];
    if (!chapter) return false;
    // A chapter in which nothing happens has the picture of the one before it.
    const figures = chapters.slice(0, number + 1).map(each => each.querySelector('.book-figure'));
    const drawings = figures.findLast(Boolean)?.querySelectorAll('.at-wide, .at-narrow') ?? [];
    const patterns = article.querySelectorAll('.book-patterns');
    const picture = element('div', 'coming-picture', ...patterns, ...[...drawings].map(stageIn));
    if (drawings.length) status.before(picture);
    if (ui === 'figure') return true;

    const prose = chapter.querySelectorAll(':is(.chapter-text, .chapter-text *).book-prose > *');
    const text = Object.assign(element('div', 'coming-text formatted', ...prose), { tabIndex: 0 });
    const stem = chapter.querySelector('.book-question h3');
    if (stem) text.append(element('h2', '', ...stem.childNodes));
    // These links are relative to the article, and following one would end the download.
    for (const inner of text.querySelectorAll('a, .term')) inner.replaceWith(...inner.childNodes);
    status.before(text);
    head.append(link(words.read, number ? `${address}#${chapter.id}` : address));
    const leadsOn = !stem && !isFull && ui !== 'read' && chapter !== chapters.at(-1);
    if (leadsOn) bar.after(mainButton(chapter.dataset.button));
    return true;
  };
  // Resolves as soon as the next chapter begins. The rest is read too, so that the cache keeps it.
  const readPastChapter = response => new Promise((resolve, reject) => {
    const start = at ? ` id="ch-${at.replace('beat:', '')}"` : ' id="ch-';
    let html = '';
    const write = piece => {
      html += piece;
      const from = html.indexOf(start);
      if (from >= 0 && / id="ch-[^>]*>/.test(html.slice(from + 1))) resolve(html);
    };
    const text = response.body.pipeThrough(new TextDecoderStream());
    text.pipeTo(new WritableStream({ write })).then(() => resolve(html), reject);
  });
  const loadChapter = async () => {
    screen.classList.add('coming-chapter');
    const book = document.querySelector('meta[name=zablab-book]').content;
    const address = `${book}${say('en', 'zh')}/${id}.html`;
    const html = await readPastChapter(await fetch(address));
    return showChapter(new DOMParser().parseFromString(html, 'text/html'), address);
  };
  // The lesson works without its article, so a failure only leaves the title.
  // An article shows its own picture until its frame is ready.
  if (hasArticle && namesChapter && window.name !== 'zablab-in-article') {
    window.zablabChapter = loadChapter()
      .catch(() => false)
      .then(isShown => screen.classList.toggle('coming-chapter', isShown));
  }
}
