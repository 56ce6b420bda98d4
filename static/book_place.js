// Puts the reader's place in a document of the site into addresses: that of the page's search,
// which returns there, and the one that Share passes on.
{
  const say = (english, chinese) => document.documentElement.lang === 'en' ? english : chinese;
  const topOf = element => element.getBoundingClientRect().top;
  const reached = css =>
    [...document.querySelectorAll(css)].findLast(part => topOf(part) <= innerHeight / 3);

  // The page turns `from=NAME.ID.PIXELS` into `NAME.html#ID.PIXELS`. The pixels count from a
  // section, because the folds above it may be closed by then.
  const withPlace = from => {
    const section = reached('main section[id]:not([hidden])') ?? document.body;
    return [from.split('.')[0], section.id, Math.round(-topOf(section))].join('.');
  };
  const keepPlace = ({ target }) => {
    const link = target.closest?.('.site-header a[href*="from="]');
    if (!link) return;
    const query = new URLSearchParams(link.search);
    query.set('from', withPlace(query.get('from')));
    link.search = query;
  };
  addEventListener('pointerdown', keepPlace);
  addEventListener('click', keepPlace);
  addEventListener('submit', ({ target: { from } }) => from.value = withPlace(from.value));
  addEventListener('DOMContentLoaded', () => {
    const [, id, pixels] = location.hash.match(/^#([\w=-]*)\.(-?\d+)$/) ?? [];
    if (!pixels) return;
    history.replaceState(null, '', location.pathname + location.search);
    scrollBy(0, topOf(document.getElementById(id) ?? document.body) + Number(pixels));
  });

  // A frame names its chapter as the page does, because `#ch-…` would scroll its host too.
  addEventListener('DOMContentLoaded', () => {
    const [, id] = location.hash.match(/^#at=beat:(.+)/) ?? [];
    const chapter = id && document.getElementById(`ch-${id}`);
    const { scrollPaddingTop } = getComputedStyle(document.documentElement);
    if (chapter) scrollBy(0, topOf(chapter) - parseFloat(scrollPaddingTop));
  });
  // A theme that the address names holds for the rest of the site too.
  addEventListener('click', ({ target }) => {
    const [link, { theme }] = [target.closest('a[href]'), document.documentElement.dataset];
    if (!theme || link?.origin !== location.origin || link.pathname === location.pathname) return;
    if (!new URLSearchParams(location.search).has('theme')) return;
    const query = new URLSearchParams(link.search);
    query.set('theme', theme);
    link.search = query;
  });

  const NOTICE_MS = 3000;
  let timer;
  const copy = async url => {
    await navigator.clipboard.writeText(url);
    const notice = document.querySelector('.site-notice');
    notice.textContent = say('Link copied', '链接已复制');
    clearTimeout(timer);
    timer = setTimeout(() => notice.replaceChildren(), NOTICE_MS);
  };
  addEventListener('click', ({ target }) => {
    if (!target.closest('.site-share')) return;
    const chapter = reached('section.chapter ~ section.chapter');
    const url = location.href.split(/[?#]/)[0] + (chapter ? `#${chapter.id}` : '');
    const hasSheet = navigator.share && matchMedia('(pointer: coarse)').matches;
    // A site without HTTPS has neither the share sheet nor the clipboard.
    (hasSheet ? navigator.share({ title: document.title, url }) : copy(url)).catch(({ name }) => {
      if (name !== 'AbortError') prompt(say('Copy this link:', '请复制这个链接：'), url);
    });
  });
}
