// A refusal, shown beside its field, below its form or in a toast.

import { element } from "./elements.js";
import { t } from "./i18n.js";
import { keepRefusal } from "./outbox.js";
import { toast } from "./toast.js";

let errorCount = 0;

export const hasErrors = (form) => form.querySelector(".field-error, .form-error:not([hidden])");

// An earlier result would stand beside the next error as if it belonged to the new input.
export function clearErrors(form) {
  if (!form) return;
  for (const each of form.querySelectorAll("[data-result]")) each.replaceChildren();
  for (const each of form.querySelectorAll(".field-error")) each.remove();
  for (const each of form.querySelectorAll(".form-error")) each.hidden = true;
  for (const input of form.querySelectorAll("[aria-invalid]")) {
    input.removeAttribute("aria-invalid");
    input.removeAttribute("aria-describedby");
  }
}

function showFieldError(form, { pointer, detail }) {
  const [, name = "", row] = pointer?.split("/") ?? [];
  const inputs = [...(form?.querySelectorAll(`[name="${CSS.escape(name)}"]`) ?? [])];
  const input = [inputs[row], ...inputs].find((each) => each && each.type !== "hidden");
  input?.closest("details")?.setAttribute("open", "");
  const field = input?.closest("fieldset.field") ?? input?.closest(".field, .lines > li");
  if (!field?.checkVisibility()) return false;
  const id = `field-error-${++errorCount}`;
  field.append(element("p", { id, className: "field-error" }, detail));
  input.setAttribute("aria-invalid", "true");
  input.setAttribute("aria-describedby", id);
  return true;
}

// Returns the text. If its toast is cut short, `onMissed` gets it.
export function showError(form, { detail, errors = [] }, onMissed = keepRefusal) {
  const place = form?.checkVisibility() && !form.closest("[data-region]") ? form : null;
  const unplaced = errors.filter((error) => !showFieldError(place, error));
  const text = (unplaced[0] ?? errors[0])?.detail ?? detail;
  place?.querySelector("[aria-invalid]")?.focus();
  place?.querySelector(".lines .field-error")?.scrollIntoView({ block: "nearest" });
  if (errors.length && !unplaced.length) return text;
  const summary = place?.querySelector(".form-error");
  if (summary) Object.assign(summary, { textContent: text, hidden: false });
  else toast(text, { error: true, onReplaced: () => onMissed(text) });
  summary?.scrollIntoView({ block: "nearest" });
  return text;
}

document.addEventListener("click", ({ target }) => {
  if (!target.matches(".reveal")) return;
  const input = target.parentElement.querySelector("input");
  const type = input.type === "password" ? "text" : "password";
  Object.assign(input, { type, spellcheck: false, autocapitalize: "none" });
  target.textContent = type === "text" ? t("Hide") : t("Show");
});

// A button that enters its value into a field, as if it were typed.
document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-fills-field]");
  if (!button) return;
  const input = document.getElementById(button.dataset.fillsField);
  input.value = button.value;
  for (const type of ["input", "change"]) input.dispatchEvent(new Event(type, { bubbles: true }));
});
