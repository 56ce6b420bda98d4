// Handles what the wasm cannot: its own failure, and a translator that replaces the text nodes under it. A page that is
// saved as one file contains this script too.
{
  const root = document.documentElement;
  const say = (en, zh) => root.lang.startsWith('zh') ? zh : en;
  const element = (name, properties) => Object.assign(document.createElement(name), properties);

  // The page keeps a link to its last pause in `data-link`. It is empty if only a reload can restore the run.
  const address = () => {
    if (!root.dataset.link || !/^(http|file)/.test(location.protocol)) return location.href;
    const [link, query] = [new URL(root.dataset.link), new URLSearchParams(location.search)];
    // Without this key, a link to a moment may open another view.
    link.searchParams.set('ui', root.dataset.view);
    for (const key of ['ui', 'theme', 'keys', 'density', 'picture']) {
      if (query.has(key)) link.searchParams.set(key, query.get(key));
    }
    return link.href;
  };
  const linkTo = textContent => {
    const href = address();
    const onclick = event => {
      event.preventDefault();
      if (href === location.href) return location.reload();
      if (href.split('#')[0] !== location.href.split('#')[0]) return location.replace(href);
      // A new fragment alone loads nothing, and a reload would prefer a saved run that is older than the link.
      addEventListener('pagehide', () => {
        try { sessionStorage.removeItem(`zablab.run${location.search}`); } catch { /* There is no storage. */ }
      });
      history.replaceState(null, '', href);
      location.reload();
    };
    // Readers copy this link into reports, so it leaves out the token of a live ensemble. A press still reloads with it.
    return element('a', { href: href.replace(/#(.*&)?live=.*/, ''), textContent, onclick });
  };

  let isDead = false;
  // The notice is modal, because no control behind it works any more.
  const stopped = () => {
    if (isDead) return;
    isDead = true;
    const text = say('ZabLab has stopped because of an error. The link opens the same run again. Please include it if you report the error.',
      'ZabLab 出错，已停止运行。下面的链接可以重新打开这次运行，报告问题时请附上它。');
    const notice = element('dialog', { className: 'toast bad' });
    notice.dataset.kind = 'failure';
    notice.setAttribute('role', 'alertdialog');
    notice.setAttribute('aria-label', text);
    const link = linkTo(say('Open the run again', '重新打开这次运行'));
    link.style.cssText = 'color: inherit; font-weight: 600';
    notice.append(element('span', { textContent: text }), link);
    notice.style.cssText = `flex-wrap: wrap; gap: 8px 16px; color: var(--ink); inset: 0; margin: auto; transform: none;
      padding: 20px; font-size: 16px; max-width: min(460px, 100% - 24px)`;
    document.body.append(notice);
    notice.onclose = () => notice.showModal();
    notice.showModal();
  };
  // A panic ends in a trap. Any other exception that passes through the wasm leaves its state broken too. Until the page
  // is ready, `first.js` reports failures.
  const isTrap = error => error instanceof WebAssembly.RuntimeError;
  addEventListener('error', ({ error }) => {
    if (root.dataset.ready && (isTrap(error) || /wasm-function|\[wasm code]/.test(error?.stack))) stopped();
  });
  addEventListener('unhandledrejection', ({ reason }) => root.dataset.ready && isTrap(reason) && stopped());
  addEventListener('keydown', event => isDead && event.stopImmediatePropagation(), true);

  // Yew keeps references to its text nodes, and translators replace them with `<font>` elements. So the page asks not to
  // be translated. For a translator that ignores this, a text node is put back just before Yew uses it.
  root.translate = false;
  let fonts;
  const restore = node => {
    if (node && !node.parentNode) fonts.get(node)?.replaceWith(node);
  };
  const guardNodes = () => {
    const node = Node.prototype;
    for (const name of ['insertBefore', 'removeChild']) {
      const original = node[name];
      node[name] = function (...nodes) {
        nodes.forEach(restore);
        return original.apply(this, nodes);
      };
    }
    const { get, set } = Object.getOwnPropertyDescriptor(node, 'nodeValue');
    Object.defineProperty(node, 'nodeValue', { get, set(text) { restore(this); set.call(this, text); } });
    return new WeakMap();
  };
  new MutationObserver(records => {
    let inserted;
    for (const { removedNodes: [text], addedNodes: [added], previousSibling } of records) {
      // A translator either replaces the text node, or inserts its element first and then removes the node.
      const font = added ?? (previousSibling === inserted ? inserted : null);
      inserted = added;
      if (text?.nodeType === Node.TEXT_NODE && font?.nodeName === 'FONT') (fonts ??= guardNodes()).set(text, font);
    }
  }).observe(root, { childList: true, subtree: true });
}
