// Shows each `zab` code block of a page as the simulator. embed.js loads this for `?blocks`.
//
// The host's own elements are neither moved nor changed, because React may own them. Ours stands in
// front of the block, and a style rule hides what follows it.
{
  const { folder, makeFrame } = window.zablabEmbed;
  const STYLES = `
    .zablab-block { margin: 1em 0; text-align: start; break-inside: avoid }
    .zablab-block[data-open] { margin-bottom: .25em }
    .zablab-block > .zablab-frame { min-height: 480px }
    .zablab-block > button {
      padding: .4em 0; border: 0; background: none; color: inherit; font: inherit;
      font-size: clamp(13px, .8em, 16px); text-decoration: underline; cursor: pointer;
    }
    .zablab-block > .zablab-mistake {
      margin: .5em 0; padding: .4em .8em; border-left: 4px solid #d9480f;
      background: rgb(217 72 15 / .08); overflow-wrap: anywhere;
    }
    .zablab-mistake > samp { display: block; font-size: .9em; white-space: pre-wrap }
    .zablab-block[data-state=failed] > :not(.zablab-mistake) { display: none }
    .zablab-block[data-state=ready]:not([data-open]) + * { display: none !important }
    @media screen { .zablab-block:not([data-open]) + * { display: none !important } }
    @media print {
      .zablab-block > button, .zablab-block[data-state=waiting] { display: none }
    }`;

  // Finding the blocks

  const LANGUAGE = /(^|\s)((language|lang|highlight)-)?zab(\s|$)/i;
  const NUMBERS = '.linenos, .lineno, .linenodiv, .ln, .gutter, .lntd:first-child';
  const TABLES = '.highlighttable, .lntable, .rouge-table';

  // The block and the boxes that the host has put around it, from the inside out.
  const boxesOf = pre => {
    const boxes = [pre, pre.closest(TABLES) ?? pre];
    const isBox = parent => parent?.matches('div, figure')
      && /highlight|code|language-/i.test(parent.className)
      && !parent.querySelector('p, h1, h2, h3, h4, img')
      && [...parent.querySelectorAll('pre')].every(other => boxes[1].contains(other));
    while (isBox(boxes.at(-1).parentElement)) boxes.push(boxes.at(-1).parentElement);
    return boxes;
  };
  // `innerText` would depend on whether the block is shown.
  const textOf = node => {
    if (node.nodeType === Node.TEXT_NODE) return node.data;
    if (node.nodeType !== Node.ELEMENT_NODE || node.matches(`${NUMBERS}, button, nav`)) return '';
    const text = [...node.childNodes].map(textOf).join('');
    if (node.matches('.token-line')) return text.replaceAll('\n', '') + '\n';
    return node.localName === 'br' ? '\n' : text;
  };
  const isCommand = line => !/^\s*(#|$)/.test(line);
  const HEADER = /^\s*zablab\s+\d+\s*(#|$)/i;

  // Returns nothing for a block that stays code.
  const read = pre => {
    const boxes = boxesOf(pre);
    const isZab = [pre.querySelector('code'), ...boxes].some(element => element
      && [element.className, element.dataset.lang ?? '', element.dataset.language ?? '']
        .some(names => LANGUAGE.test(names)));
    if (!isZab && !/zablab/i.test(pre.textContent)) return undefined;
    const lines = textOf(pre).trimEnd().split(/\r?\n/);
    const first = lines.find(isCommand) ?? '';
    const head = lines.findIndex(line => isCommand(line) && !HEADER.test(line));
    const comments = name => {
      const pattern = new RegExp(`^\\s*#\\s*${name}\\s*[:：](.*)`, 'i');
      return lines.slice(0, head < 0 ? undefined : head).flatMap((it, at) =>
        pattern.test(it) ? [{ line: at + 1, text: it.match(pattern)[1].trim() }] : []);
    };
    const [options] = comments('zablab');
    const written = options?.text.toLowerCase().split(/[\s,]+/).filter(Boolean) ?? [];
    // Several other words are an ordinary comment, but a single one is taken for a typing mistake.
    const hasOptions = written.length > 0
      && written.every(word => /^(code|continue|\w+=.*)$/.test(word));
    const words = hasOptions || written.length === 1 ? written : [];
    if (!first || words.includes('code') || !(isZab || hasOptions || HEADER.test(first))) {
      return undefined;
    }
    const begins = !words.includes('continue')
      && (HEADER.test(first) || /^\s*ensemble(\s|$)/i.test(first));
    const title = comments('title')[0]?.text;
    const layouts = comments('layout').map(({ text }) => text);
    return { box: boxes.at(-1), lines, begins, title, layouts, words, optionsLine: options?.line };
  };

  // Showing a block

  const headingAbove = box => {
    const isAbove = it => it.compareDocumentPosition(box) & Node.DOCUMENT_POSITION_FOLLOWING;
    const heading = [...document.querySelectorAll('h1, h2, h3, h4')].findLast(isAbove);
    // Hosts put a sign that links to a heading at its end.
    return heading?.textContent.replace(/[\s#¶\u200b]+$/, '').replace(/\s+/g, ' ').trim();
  };
  // The script of a run up to its last block. Each line remembers where it was written. A script
  // opens at `beat start` if that is its first beat, so the earlier blocks give up theirs. Their
  // expectations go too, because only the first one that fails is reported.
  const scriptOf = run => {
    const block = run.at(-1);
    const linesOf = part => part.lines.map((text, at) => ({ text, block: part, number: at + 1 }));
    const isBeat = ({ text }) => /^\s*beat\s/i.test(text);
    const isExpectation = ({ text }) => /^\s*expect\s/i.test(text);
    const added = text => ({ text, block, number: 1 });
    const title = added(`# title: ${block.title}`);
    if (run.length === 1) return [title, ...linesOf(block)];
    // These comments count only at the top of a script, and only for their own block.
    const isExperiment = ({ text }) => /^\s*#\s*(vary|measure)\s*[:：]/i.test(text);
    const commandsOf = part => linesOf(part).filter(it => !HEADER.test(it.text) && !isExperiment(it));
    const [earlier, own] = [run.slice(0, -1).flatMap(commandsOf), commandsOf(block)];
    // A beat at the block's top would be a second chapter at the same moment.
    const top = own.find(({ text }) => isCommand(text));
    // The first of these comments that names a view counts, so the nearest block comes first.
    const layouts = run.toReversed().flatMap(part => part.layouts);
    return [
      title,
      ...linesOf(block).slice(0, top?.number).filter(isExperiment),
      ...layouts.map(text => added(`# layout: ${text}`)),
      ...earlier.filter(line => !isBeat(line) && !isExpectation(line)),
      added('beat start'),
      ...own.filter(line => line !== top || !isBeat(line)),
    ];
  };
  const encode = ({ text }) =>
    encodeURIComponent(text).replaceAll('~', '%7E').replaceAll('%20', '+');
  const create = (tag, className, ...children) => {
    const element = Object.assign(document.createElement(tag), { className });
    element.append(...children);
    return element;
  };

  const OPTION = /^(continue|lang=(en|zh|zh-cn)|theme=(light|dark|auto))$/;
  const OPTIONS = 'code, continue, lang=en, lang=zh, theme=light, theme=dark';

  const show = run => {
    const block = run.at(-1);
    const keys = new URLSearchParams(block.words.filter(word => word.includes('=')).join('&'));
    const lang = keys.get('lang') ?? (block.box.closest('[lang]')?.lang || navigator.language);
    const say = (english, chinese) => /^zh/i.test(lang) ? chinese : english;
    const [room, button] = [create('div', 'zablab-frame'), create('button', '')];
    const element = create('div', 'zablab-block', room, button);
    element.dataset.state = 'waiting';
    block.box.before(element);

    const open = isOpen => {
      element.toggleAttribute('data-open', isOpen);
      button.setAttribute('aria-expanded', isOpen);
      button.textContent =
        isOpen ? say('Hide the script', '收起脚本') : say('Show the script', '查看脚本');
    };
    Object.assign(button, { type: 'button', onclick: () => open(!('open' in element.dataset)) });
    open(false);
    const complain = (text, quoted, runs) => {
      element.querySelector('.zablab-mistake')?.remove();
      room.after(create('p', 'zablab-mistake', text, ...quoted ? [create('samp', '', quoted)] : []));
      open(true);
      if (runs) return;
      element.dataset.state = 'failed';
      room.replaceChildren();
    };
    const complainOf = ({ block: part, number }, { en: english, zh: chinese }, runs) => {
      const text = part === block
        ? say(`Line ${number}: ${english}`, `第 ${number} 行：${chinese}`)
        : say(
          `This block continues one above, whose line ${number} is wrong: ${english}`,
          `这段脚本接着上文运行，而上文脚本的第 ${number} 行有误：${chinese}`,
        );
      complain(text, part.lines[number - 1], runs);
    };

    const script = scriptOf(run);
    const load = async () => {
      const link = new URL(`?${keys}#run=${script.map(encode).join('~')}`, folder);
      const frame = await makeFrame(link, block.title, element);
      // With this name, the frame reports a mistake instead of showing a line number of its own.
      room.append(Object.assign(frame, { name: 'zablab-block' }));
    };
    // On a slide of reveal.js, the clicker steps through the block. At either end of it, the frame
    // gives the keys back.
    const takeKeys = () => {
      const isPresented = element.closest('.reveal:not(.overview) section.present:not(.stack)');
      if (isPresented && element.dataset.state === 'ready' && document.hasFocus()) {
        element.querySelector('iframe').focus({ preventScroll: true });
      }
    };
    const hear = ({ ready, mistake }) => {
      if (mistake) complainOf(script[mistake.line - 1] ?? script.at(-1), mistake, mistake.runs);
      if (!ready || element.dataset.state !== 'waiting') return;
      element.dataset.state = 'ready';
      takeKeys();
    };

    const options = { block, number: block.optionsLine };
    const unknown = block.words.find(word => !OPTION.test(word));
    if (unknown) {
      complainOf(options, {
        en: `expected one of ${OPTIONS}, found "${unknown}"`,
        zh: `此处应为 ${OPTIONS} 之一，实际是 "${unknown}"`,
      });
    } else if (block.words.includes('continue') && run.length === 1) {
      complainOf(options, {
        en: 'there is no block above to continue; begin the first one with "zablab 1"',
        zh: '上文没有可以接续的脚本，请在第一段脚本的开头写上 "zablab 1"',
      });
    } else if (folder.protocol === 'file:') {
      complain(say(
        'The simulator needs a web server. Run "python3 -m http.server" in the folder of this site.',
        '模拟器需要通过 Web 服务器打开。请在网站所在的目录运行 "python3 -m http.server"。',
      ));
    } else {
      nearing.observe(element);
    }
    return { element, load, hear, takeKeys };
  };

  // Keeping up with the page

  const shown = new Map();
  const nearing = new IntersectionObserver(entries => {
    for (const { target } of entries.filter(entry => entry.isIntersecting)) {
      nearing.unobserve(target);
      [...shown.values()].find(({ element }) => element === target)?.load();
    }
  }, { rootMargin: '300px' });
  addEventListener('message', ({ source, data }) => {
    const isSender = ({ element }) => element.querySelector('iframe')?.contentWindow === source;
    if (data?.zablab) [...shown.values()].find(isSender)?.hear(data.zablab);
  });
  addEventListener('slidechanged', () => [...shown.values()].reverse().forEach(it => it.takeKeys()));

  // Some hosts send finished HTML, which their framework then takes over. If our elements are
  // already there, VitePress deletes as many paragraphs, and Docusaurus reports an error.
  const awaitsFramework = () => document.documentElement.dataset.hasHydrated === 'false'
    || window.__VP_HASH_MAP__ && !document.getElementById('app')?.__vue_app__;
  // A host may swap in another page, or another version of this one, without a load.
  let retry;
  const update = () => {
    clearTimeout(retry);
    if (awaitsFramework()) {
      // Vue may take over without any change that could be observed.
      retry = setTimeout(update, 100);
      return;
    }
    const blocks = [...document.querySelectorAll('pre')].map(read).filter(Boolean);
    const wanted = new Map();
    let run = [];
    for (const block of blocks) {
      run = block.begins ? [block] : [...run, block];
      wanted.set(block.box, { run, text: JSON.stringify(run.map(({ lines }) => lines)) });
    }
    for (const [box, { element, text }] of shown) {
      if (wanted.get(box)?.text === text && element.nextElementSibling === box) continue;
      nearing.unobserve(element);
      element.remove();
      shown.delete(box);
    }
    for (const [box, { run, text }] of wanted) {
      if (shown.has(box)) continue;
      run.at(-1).title ||= headingAbove(box) || 'ZabLab';
      shown.set(box, { text, ...show(run) });
    }
  };
  const start = () => {
    // A content security policy allows such a sheet, and it outlives a `<head>` that is replaced.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLES);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    const changes = { subtree: true, childList: true, characterData: true };
    new MutationObserver(update).observe(document, changes);
    update();
  };
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', start);
  else start();
}
