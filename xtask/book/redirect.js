// Leads from a former address of the manual to the present one. A section without a link of its
// own has kept its anchor on the new page.
(() => {
  const [page, ...sections] = document.links;
  const section = sections.find(link => `#${encodeURI(link.id)}` === location.hash);
  const target = new URL((section ?? page).href);
  if (!section && !target.hash) target.hash = location.hash;
  location.replace(target);
})();
