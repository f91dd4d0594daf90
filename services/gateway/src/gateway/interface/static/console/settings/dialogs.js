// Settings dialogs: buttons that insert a placeholder, and results that are shown only once.

import { refreshAll } from "../shell/regions.js";

document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-insert]");
  if (!button) return;
  const text = button.form.querySelector("textarea");
  const isUntouched = text.selectionEnd === 0 && text.value === text.defaultValue;
  if (isUntouched) text.selectionStart = text.value.length;
  text.setRangeText(button.dataset.insert, text.selectionStart, text.selectionEnd, "end");
  text.focus();
  text.dispatchEvent(new Event("input", { bubbles: true }));
});

// A new link, key or secret keeps its dialog open, so the list behind it is refreshed here.
const modal = document.getElementById("modal");
new MutationObserver(() => {
  const result = modal.querySelector("[data-result]");
  if (!result) return;
  result.querySelector("button").focus();
  refreshAll();
}).observe(modal, { childList: true });
