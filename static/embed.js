// Lets the ZabLab frames of a page grow to the height that they ask for. It may be included more than once.
//
// A frame never shrinks again, because its button and the text below it would move with every chapter. It also stays
// lower than the window, so that the picture and the button can be seen together.
//
// Share joins these lines for a site that lacks this file, so each statement needs its semicolon.
{
  const frames = () => [...document.querySelectorAll('iframe[src*="ui=embed"]')];
  addEventListener('message', ({ source, data }) => {
    const wanted = data?.zablab?.height;
    const frame = Number.isFinite(wanted) && frames().find(it => it.contentWindow === source);
    if (!frame) return;
    const lacking = Math.round(Math.min(wanted, 0.9 * innerHeight)) - frame.clientHeight;
    // Whether `height` includes the border depends on the page's style sheet, so only the difference is added.
    if (lacking > 0 && frame.clientHeight > 0) frame.height = parseInt(getComputedStyle(frame).height, 10) + lacking;
  });
  // A frame may have started before this script.
  for (const frame of frames()) frame.contentWindow?.postMessage({ zablab: {} }, '*');
}
