// A short message at the bottom of the page, above any open dialog.

const VISIBLE_MS = 5000;
const STORAGE_KEY = "toast";
let timer;

export function toast(text, { error = false } = {}) {
  const element = document.getElementById("toast");
  element.togglePopover(false);
  element.classList.toggle("bad", error);
  element.showPopover();
  element.textContent = text;
  clearTimeout(timer);
  timer = setTimeout(() => element.togglePopover(false), VISIBLE_MS);
}

export function toastOnNextPage(text) {
  sessionStorage.setItem(STORAGE_KEY, text);
}

const pending = sessionStorage.getItem(STORAGE_KEY);
sessionStorage.removeItem(STORAGE_KEY);
if (pending) toast(pending);
