// Dialogs: those in the page, those that are loaded, and the questions before an action.

import { t } from "./i18n.js";
import { printPage } from "./live.js";
import { serial } from "./queue.js";
import { toast } from "./toast.js";

document.addEventListener("click", async ({ target }) => {
  const control = target.closest("[data-opens], [data-closes], [data-copy], [data-print]");
  if (!control) return;
  const { opens, closes, copy } = control.dataset;
  if (opens) document.getElementById(opens).showModal();
  else if (closes !== undefined) control.closest("dialog").close();
  else if (copy === undefined) printPage();
  else navigator.clipboard.writeText(copy).then(() => toast(t("Copied")));
});

for (const dialog of document.querySelectorAll("#modal, #confirmation")) {
  new MutationObserver(() => {
    if (dialog.firstElementChild && !dialog.open) dialog.showModal();
  }).observe(dialog, { childList: true });
  dialog.addEventListener("close", () => dialog.open || dialog.replaceChildren());
}

// A question waits until the one before it is answered.
const inTurn = serial();
export const ask = (...texts) => inTurn(() => showQuestion(...texts));

function showQuestion(question, label, refusal = t("Go back")) {
  const dialog = document.getElementById("confirm");
  dialog.querySelector("p").textContent = question;
  dialog.querySelector("[value=yes]").textContent = label;
  dialog.querySelector("button").textContent = refusal;
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => resolve(dialog.returnValue === "yes");
  });
}

// The confirming button repeats the action's own label, or its data-confirm-label.
export function confirmAction({ confirm, request, sourceElement }) {
  if (!document.getElementById("confirm")) return window.confirm(confirm);
  const control = request.submitter ?? sourceElement;
  const ownLabel = control.matches("button") && (control.textContent.trim() || control.ariaLabel);
  return ask(confirm, control.dataset.confirmLabel || ownLabel || t("Continue"));
}

// Captured, so that the menu has closed before its entry moves the focus.
document.addEventListener(
  "click",
  ({ target }) => target.closest(".menu .button")?.closest(":popover-open")?.hidePopover(),
  true,
);
