// Sending an action, and what follows it: errors beside their fields, or the confirmation and a refresh.

import { confirmThenRepeat, repeat } from "./confirmation.js";
import { ask } from "./dialogs.js";
import { t } from "./i18n.js";
import { whileBusy } from "./ready.js";
import { refreshAll } from "./regions.js";
import { isChange, isProblem, keyFor, send } from "./sending.js";
import { toast, toastOnNextPage } from "./toast.js";
import { unsent, waiting } from "./unsaved.js";
import { upload } from "./uploads.js";

const formOf = (ctx) => ctx?.request?.form ?? null;

// An earlier result would stand beside the next error as if it belonged to the new input.
function clearAnswers(form) {
  for (const each of form.querySelectorAll("[data-result]")) each.replaceChildren();
  for (const each of form.querySelectorAll(".field-error")) each.remove();
  for (const each of form.querySelectorAll(".form-error")) each.hidden = true;
  for (const input of form.querySelectorAll("[aria-invalid]")) {
    input.removeAttribute("aria-invalid");
    input.removeAttribute("aria-describedby");
  }
}

let errorCount = 0;
function showFieldError(form, { pointer, detail }) {
  const name = CSS.escape(pointer?.split("/")[1] ?? "");
  const input = form.querySelector(`[name="${name}"]:not([type=hidden])`);
  input?.closest("details")?.setAttribute("open", "");
  const field = input?.closest("fieldset.field") ?? input?.closest(".field");
  if (!field?.checkVisibility()) return false;
  errorCount += 1;
  const id = `field-error-${errorCount}`;
  field.append(
    Object.assign(document.createElement("p"), {
      id,
      className: "field-error",
      textContent: detail,
    }),
  );
  input.setAttribute("aria-invalid", "true");
  input.setAttribute("aria-describedby", id);
  return true;
}

function showError(form, { detail, errors = [] }) {
  const unplaced = errors.filter((error) => !form || !showFieldError(form, error));
  form?.querySelector("[aria-invalid]")?.focus();
  if (errors.length && !unplaced.length) return;
  const text = unplaced[0]?.detail ?? detail;
  const summary = form?.querySelector(".form-error");
  if (!summary) return toast(text, { error: true });
  summary.textContent = text;
  summary.hidden = false;
  summary.scrollIntoView({ block: "nearest" });
}

// Edited fields hold back their region's refresh until they are saved or reset.
const forgetEdits = (element) => {
  for (const each of [element, ...element.querySelectorAll("[data-edited]")])
    each.removeAttribute("data-edited");
};
function markEdit(field) {
  if (!field.closest("[data-region]") || field.closest("[data-filters]")) return;
  field.toggleAttribute(
    "data-edited",
    field.value !== field.defaultValue || field.type === "checkbox",
  );
}
// Somebody may go on typing in a field while it saves itself.
function markLaterEdits({ form, body }) {
  for (const field of [...form.elements].filter(({ type }) => type === "text")) {
    field.defaultValue = body.get(field.name);
    markEdit(field);
  }
}
document.addEventListener("input", ({ target }) => markEdit(target));
document.addEventListener("reset", ({ target }) => forgetEdits(target));

document.addEventListener("click", ({ target }) => {
  if (!target.matches(".reveal")) return;
  const input = target.parentElement.querySelector("input");
  const type = input.type === "password" ? "text" : "password";
  Object.assign(input, { type, spellcheck: false, autocapitalize: "none" });
  target.textContent = type === "text" ? t("Hide") : t("Show");
});

const savesItself = (ctx) => ctx.sourceElement.hasAttribute("hx-trigger");
const isSubmitted = (ctx) => ctx.sourceEvent?.type === "submit" && !savesItself(ctx);
// Each request of such a form is a change of its own, and waits for the one before.
const isQueued = (ctx) => ctx.sourceElement.matches("form[hx-sync='this:queue all']");
const queuedKeys = new Set();

// The key is chosen before htmx queues a request, so that a double tap has one key.
document.addEventListener("htmx:config:request", (event) => {
  const { ctx } = event.detail;
  const { action, method, body, headers } = ctx.request;
  if (!isChange(action, method)) return;
  const owner = isSubmitted(ctx) && !isQueued(ctx) ? formOf(ctx) : ctx.sourceEvent;
  const key = keyFor(method, action, body, owner);
  headers["idempotency-key"] = key;
  if (!isQueued(ctx)) return;
  // Enter both changes a field and submits it.
  if (savesItself(ctx) && queuedKeys.has(key)) return event.preventDefault();
  queuedKeys.add(key);
  waiting.add(ctx);
});
document.addEventListener("htmx:finally:request", ({ detail: { ctx } }) => {
  queuedKeys.delete(ctx.request.headers["idempotency-key"]);
});

document.addEventListener("htmx:before:request", ({ detail: { ctx } }) => {
  const hasFiles = [...(ctx.request.body?.values() ?? [])].some((value) => value.size);
  ctx.fetch = (url, options) => send(url, options, hasFiles ? upload : fetch);
  unsent.delete(ctx.request.action);
  waiting.delete(ctx);
  if (formOf(ctx)) clearAnswers(formOf(ctx));
});

document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  const { headers, status } = ctx.response;
  const form = formOf(ctx);
  if (status < 400) forgetEdits(form ?? ctx.sourceElement);
  if (!headers.has("x-done")) return;
  if (isQueued(ctx)) markLaterEdits(ctx.request);
  const message = decodeURIComponent(headers.get("x-done"));
  const undo = status === 200 && ctx.text?.startsWith("{") ? JSON.parse(ctx.text) : null;
  if (headers.has("hx-redirect") || headers.has("hx-refresh")) {
    return toastOnNextPage(message, { undo });
  }
  const dialog = ctx.sourceElement.closest("dialog");
  dialog?.close();
  if (dialog || form?.hasAttribute("data-reset")) form?.reset();
  if (message) toast(message, { undo });
  refreshAll();
});

// The element's next request sends these values, whatever was typed or refreshed meanwhile.
function reuseBody(element, body) {
  const useBody = ({ detail }) => Object.assign(detail.ctx.request, { body });
  element.addEventListener("htmx:config:request", useBody, { once: true });
}

async function askThenRepeat({ form, body }, question) {
  if ([...waiting].some((ctx) => formOf(ctx) === form)) return; // the value was corrected already
  if (!(await ask(question, t("Yes, save")))) return showError(form, { detail: t("Not saved.") });
  body.set("agreed", question);
  reuseBody(form, body);
  form.requestSubmit();
}

document.addEventListener("htmx:response:error", ({ detail: { ctx } }) => {
  const { headers, status } = ctx.response;
  if (headers.has("hx-redirect")) return;
  const problem = isProblem(ctx.response)
    ? JSON.parse(ctx.text)
    : { detail: t("The server is not answering. Try again in a moment.") };
  if (problem.code?.startsWith("form_")) refreshAll(); // shows what the first attempt did
  if (problem.code === "question") return askThenRepeat(ctx.request, problem.detail);
  if (problem.code === "confirmation_required") {
    return whileBusy(confirmThenRepeat(ctx)).catch(() =>
      showError(formOf(ctx), { detail: t("No connection. Check it and try again.") }),
    );
  }
  showError(formOf(ctx), status === 413 ? { detail: t("This is too large to send.") } : problem);
});

function sendUnsent() {
  for (const ctx of [...unsent.values()]) {
    reuseBody(ctx.sourceElement, ctx.request.body);
    repeat(ctx);
  }
}

// A form has its own button to try again. A control that saves itself also does so on reconnecting.
document.addEventListener("htmx:error", ({ detail: { ctx } }) => {
  if (ctx?.request?.method === "GET" && ctx.sourceEvent?.isTrusted === false) return;
  if (!ctx?.request?.headers["idempotency-key"] || isSubmitted(ctx))
    return showError(formOf(ctx), { detail: t("No connection. Check it and try again.") });
  if (savesItself(ctx)) unsent.set(ctx.request.action, ctx);
  const retry = savesItself(ctx) ? sendUnsent : () => repeat(ctx);
  toast(t("No connection."), { error: true, retry });
});
document.addEventListener("live:changed", sendUnsent);
