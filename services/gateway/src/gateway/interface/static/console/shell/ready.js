// <html data-ready> is "true" while the page has loaded and no request or navigation is under way.

const pending = new Set();
function setBusy(what, isBusy) {
  pending[isBusy ? "add" : "delete"](what);
  document.documentElement.dataset.ready = !pending.size;
}

export function whileBusy(promise) {
  setBusy(promise, true);
  return promise.finally(() => setBusy(promise, false));
}

setBusy("page", true);
addEventListener("pageshow", () => setBusy("page", false));
addEventListener("htmx:before:request", ({ detail }) => setBusy(detail.ctx, true));
addEventListener("htmx:finally:request", ({ detail }) => setBusy(detail.ctx, false));
window.navigation?.addEventListener("navigate", ({ destination, downloadRequest, signal }) => {
  if (destination.sameDocument || downloadRequest !== null) return;
  setBusy("page", true);
  signal.onabort = () => setBusy("page", false);
});
