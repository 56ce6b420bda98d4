// Remembers the reader of the site's articles, and greets them on the front page. It only appends
// notes of what happened beside the page's progress record. The lab's `teaching/progress/format.rs`
// describes the lines, and decides what they count for.
{
  const [RECORD, NOTES] = ['zablab.progress', 'zablab.progress-notes'];
  const HEAD = 'zablab-progress';
  const say = (english, chinese) => document.documentElement.lang === 'en' ? english : chinese;
  const all = (css, inside = document) => [...inside.querySelectorAll(css)];
  const openLesson = () => document.querySelector('main[data-article]')?.dataset.article;

  const read = key => {
    try {
      return localStorage.getItem(key).split('\n').filter(Boolean).map(line => line.split(' '));
    } catch {
      return [];
    }
  };
  const textOf = lines => lines.map(words => `${words.join(' ')}\n`).join('');
  const write = (key, lines) =>
    lines.length ? localStorage.setItem(key, textOf(lines)) : localStorage.removeItem(key);
  const isNote = ([kind]) => kind === 'read' || kind === 'opened';

  // The notes that the storage has refused. They are tried again with the next one.
  let unsaved = [];
  const stored = () => [...read(RECORD), ...read(NOTES)];
  // The words of each line, with the notes last. There is no record in a frame, or if a later
  // release has written it.
  const record = () => {
    const lines = [...stored(), ...unsaved];
    const isLater = lines.some(([kind, format]) => kind === HEAD && format !== '1');
    if (parent === window && !isLater) return lines;
  };

  const saveAsFile = () => {
    const lines = [[HEAD, 1], ...(record() ?? unsaved).filter(([kind]) => kind !== HEAD)];
    const href = URL.createObjectURL(new Blob([textOf(lines)]));
    Object.assign(document.createElement('a'), { href, download: 'progress.txt' }).click();
  };
  const makeWarning = () => {
    const create = (tag, properties) => Object.assign(document.createElement(tag), properties);
    const box = create('div', { className: 'site-unsaved' });
    box.setAttribute('role', 'alert');
    box.append(
      create('span', { textContent: say(
        'This browser could not store your progress. Save it as a file before you leave. '
          + 'To load it later, press Play and drop it on the page.',
        '浏览器未能保存你的进度，请在离开前保存为文件。以后切换到“互动”，把它拖到页面上即可载入。',
      ) }),
      create('button', { textContent: say('Save as a file', '保存为文件'), onclick: saveAsFile }),
      create('button', { textContent: say('Close', '关闭'), onclick: () => box.remove() }),
    );
    document.body.append(box);
    return box;
  };
  // It stays closed, because without storage it would return at every chapter.
  let warning;
  const store = lines => {
    try {
      write(NOTES, lines.filter(isNote));
      if (read(RECORD).some(isNote)) write(RECORD, lines.filter(words => !isNote(words)));
    } catch {}
    const kept = new Set(stored().map(String));
    unsaved = lines.filter(words => isNote(words) && !kept.has(String(words)));
    if (unsaved.length) warning ??= makeWarning();
    if (warning) warning.hidden = !unsaved.length;
  };
  // Release 0.6.0 kept its notes inside the record, where they are not safe.
  if (record() && read(RECORD).some(isNote)) store(record());

  const isFinished = (lines, lesson) => lines.some(([kind, id, , part]) =>
    id === lesson && (kind === 'finished' || kind === 'read' && part === 'end'));
  const chapterOf = element => element.closest('section.chapter').dataset.chapter;
  const answerTo = (lines, chapter) => lines.find(([kind, id, at, , result]) =>
    (kind === 'answer' || kind === 'opened') && id === openLesson() && at === chapter && result);

  // Each note rereads the record, because another tab may have changed it.
  let notedPart;
  const notePlace = (chapter, isAtEnd) => {
    const part = isAtEnd ? 'end' : all('section.chapter').indexOf(chapter) + 1;
    if (part === notedPart) return;
    notedPart = part;
    const [lines, lesson] = [record(), openLesson()];
    if (!lines || isFinished(lines, lesson)) return;
    const others = lines.filter(([kind, id]) => kind !== 'read' || id !== lesson);
    store([...others, ['read', lesson, chapter.dataset.chapter, part]]);
  };
  addEventListener('click', ({ target }) => {
    const option = target.closest('[data-article] [data-option] > summary')?.parentElement;
    const lines = option && record();
    if (!lines || answerTo(lines, chapterOf(option))) return;
    const mark = option.matches('.is-right') ? 'right' : 'wrong';
    store([...lines, ['opened', openLesson(), chapterOf(option), option.dataset.option, mark]]);
  });

  // A link and a reload scroll too, which is not reading.
  let lastY;
  addEventListener('pagehide', () => lastY = notedPart = undefined);
  addEventListener('pageshow', () => requestAnimationFrame(() => lastY = scrollY));
  addEventListener('scroll', () => {
    const chapters = all('[data-article] section.chapter');
    if (!chapters.length || scrollY === (lastY ?? scrollY)) return;
    const step = scrollY - lastY;
    lastY = scrollY;
    // The end counts when the reader scrolls down to it, but not after a jump past it.
    const end = chapters.at(-1).getBoundingClientRect().bottom;
    const isAtEnd =
      end <= innerHeight && step > 0 && step <= innerHeight && end + step > innerHeight / 3;
    const isReached = chapter =>
      isAtEnd || !chapter.hidden && chapter.getBoundingClientRect().top <= innerHeight / 3;
    // The opening is no place, or a look at it would erase the stored one.
    const chapter = chapters.findLast(isReached);
    if (chapter) notePlace(chapter, isAtEnd);
  });

  const seenOptions = new WeakSet();
  const showAnswers = lines => {
    for (const option of all('[data-article] [data-option]')) {
      if (seenOptions.has(option)) continue;
      seenOptions.add(option);
      if (answerTo(lines, chapterOf(option))?.[3] === option.dataset.option) option.open = true;
    }
  };

  // The lesson's link in the catalogue, the words before its title, and the place in its article.
  const offer = (lines, links) => {
    // The player knows the route's next step. An article that was read since then comes first.
    const isOnRoute = lines.some(([kind, , state]) => kind === 'route' && state === 'on');
    const route = document.querySelector('.front-route');
    if (route && isOnRoute && !lines.some(([kind]) => kind === 'read')) return [route, '', ''];
    const isPlace = words => ['place', 'read'].includes(words[0]) && words.length === 4;
    const [, lesson, chapter, part] = lines.findLast(isPlace) ?? [];
    const last = links.find(link => link.dataset.lesson === lesson);
    if (last && part !== 'end') {
      const place = part === 'task' ? '#task' : part > 1 ? `#ch-${chapter}` : '';
      return [last, say('You stopped in: ', '上次学到：'), place];
    }
    const firstOpen = inside => inside?.querySelector('ol > li > a:not([data-finished])');
    const next = firstOpen(last?.closest('.front-course')) ?? firstOpen(document);
    const hasBegun = links.some(link => link.dataset.finished);
    return next && hasBegun ? [next, say('Your next lesson: ', '下一课：'), ''] : [];
  };
  const showFront = () => {
    const button = document.querySelector('.front-start');
    if (!button) return;
    const [lines, links] = [record() ?? [], all('li > a[data-lesson]')];
    for (const { dataset } of links) {
      if (isFinished(lines, dataset.lesson)) dataset.finished = say('finished', '已学完');
      else delete dataset.finished;
    }
    const [link, words, place] = offer(lines, links);
    const title = link?.querySelector('b') ?? link;
    button.classList.toggle('continues', !!link);
    button.href = link ? link.href + place : links[0].href;
    document.getElementById('front-place').textContent = link ? words + title.textContent : '';
  };

  // A reply is unfolded while the document is parsed, so that no painted text has to move.
  const parsing = new MutationObserver(() => showAnswers(record() ?? []));
  parsing.observe(document.documentElement, { childList: true, subtree: true });
  addEventListener('DOMContentLoaded', () => {
    parsing.disconnect();
    showAnswers(record() ?? []);
    showFront();
    addEventListener('pageshow', showFront);
    addEventListener('storage', showFront);
  });
}
