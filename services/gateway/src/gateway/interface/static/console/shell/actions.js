// What a form, a button or a control posts. htmx reads it from the page, and the queue sends it.

import { renewVersion, showConflict, versionOf } from "./conflicts.js";
import { ask, confirmAction } from "./dialogs.js";
import { clearErrors, hasErrors, showError } from "./forms.js";
import { t } from "./i18n.js";
import { keepRefusal, noteRefusedTap } from "./outbox.js";
import { formsOf, isPreview, readInTurn, swapKeepingEdits } from "./previews.js";
import { enqueue, hasUnsent, isBehind, NoResponse } from "./queue.js";
import { refreshAll } from "./regions.js";
import { send } from "./requests.js";
import { toast, toastOnNextPage } from "./toast.js";
import { SUBMITTED, touch, unedited, valuesOf } from "./unsaved.js";

const TIMEOUT_MS = 60_000;
const TYPED = "textarea, select, input:not([type=hidden], [type=checkbox], [type=radio])";
const tapped = new WeakSet();
let awaitingPassword;

async function perform(ctx) {
  const { sourceElement: control, request } = ctx;
  const isTap = control.matches(`button, ${SUBMITTED}`) && !isPreview(ctx);
  if (isTap && tapped.has(control)) return;
  const form = control.matches(SUBMITTED) ? control : undefined;
  ctx.tappedValues ??= form && valuesOf(form);
  const followsPreview = form && formsOf(ctx).some((each) => hasUnsent(each));
  let read = (isPreview(ctx) || followsPreview) && readInTurn(ctx);
  const post = async (key) => {
    if (followsPreview && formsOf(ctx).some(hasErrors)) return; // it would lack a refused tap
    if (read && !read()) return;
    read = null; // a retry sends the same values
    await exchange(ctx, isPreview(ctx) ? null : key);
  };
  const owner = (isPreview(ctx) && request.form) || control;
  const source = ctx.sourceEvent.type === "load" ? null : owner;
  const busy = isTap ? "htmx-request" : "is-waiting";
  clearErrors(request.form);
  tapped.add(control);
  control.classList.add(busy);
  await enqueue({ send: post, source, form }).catch(({ message }) =>
    refuse(ctx, { detail: message }),
  );
  if (ctx.isLeaving) return; // a second tap while the next page loads is still the same change
  tapped.delete(control);
  control.classList.remove(busy);
}

async function exchange(ctx, key) {
  const { action, method, headers, form, body: values } = ctx.request;
  const encoding = ctx.sourceElement.getAttribute("hx-encoding") ?? form?.enctype;
  const body = encoding === "multipart/form-data" ? values : new URLSearchParams(values);
  const response = await send(action, { method, headers, body, key, timeout: TIMEOUT_MS });
  Object.assign(ctx, { response, text: response.content });
  htmx.trigger(ctx.sourceElement, "htmx:after:request", { ctx });
  const isDone = response.headers.has("x-done");
  const message = isDone && decodeURIComponent(response.headers.get("x-done"));
  const undo = response.headers.has("x-undo") && { action: response.headers.get("x-undo") };
  const address = response.headers.get("hx-redirect");
  const reloads =
    response.headers.has("hx-refresh") || (isDone && document.querySelector("[data-reloads]"));
  ctx.isLeaving = address || reloads;
  if (ctx.isLeaving) return void leave(address, message, undo);
  if (!response.ok) return void refuse(ctx, response.problem);
  unedited.delete(isDone ? form : ctx.sourceElement);
  if (ctx.tappedValues) renewVersion(form, ctx.tappedValues);
  const isConfirmation = form?.closest("#confirmation");
  if (isConfirmation) perform(awaitingPassword);
  if (isDone || isConfirmation) finish(ctx, message, undo);
  if (response.status !== 204) await swapKeepingEdits(ctx);
}

async function leave(address, message, undo) {
  await enqueue({ send: async () => {}, source: document.body }); // after the changes that wait
  toastOnNextPage(message, { undo });
  unedited.clear();
  if (address) location.assign(address);
  else location.reload();
}

function finish({ sourceElement, request: { form } }, message, undo) {
  const dialog = sourceElement.closest("dialog");
  dialog?.close();
  if (dialog || form?.hasAttribute("data-reset")) form?.reset();
  if (message) toast(message, { undo });
  refreshAll();
}

const isOneTap = ({ sourceElement, request: { form } }) =>
  sourceElement.matches("button, form") && !form?.querySelector(TYPED);

// The queue does not wait for this, since the password's dialog sends a change of its own.
async function refuse(ctx, problem) {
  const { form, body } = ctx.request;
  if (problem.code === "confirmation_required") {
    awaitingPassword = ctx;
    return htmx.ajax("GET", "/console/account/confirmation", "#confirmation");
  }
  if (problem.code === "changed_meanwhile" && versionOf(ctx.sourceElement))
    return showConflict(ctx.request, problem).catch(({ message }) =>
      showError(form, { detail: message }),
    );
  if (problem.code === "question") {
    body.set("agreed", problem.detail);
    const isAgreed = await ask(problem.detail, t("Yes, save"));
    return isAgreed ? perform(ctx) : showError(form, { detail: t("Not saved.") });
  }
  if (ctx.isSuperseded?.()) return;
  const onMissed = isOneTap(ctx) ? noteRefusedTap : keepRefusal;
  const text = showError(form, problem, onMissed);
  if (isPreview(ctx) && !ctx.sourceElement.matches("button")) return; // the field keeps its value
  if (isBehind()) onMissed(text);
  refreshAll(); // puts back a card or a choice, and shows what an interrupted attempt did
}

document.addEventListener("htmx:config:request", async (event) => {
  const { ctx } = event.detail;
  ctx.fetch = send;
  // A button may change a form through the server, as "Add" does in a new order.
  if (ctx.sourceEvent.type === "click" && ctx.target !== ctx.sourceElement) touch(ctx.target);
  if (ctx.request.method === "GET") return;
  event.preventDefault();
  if (!ctx.confirm || (await confirmAction(ctx))) perform(ctx);
});

// These two concern only what htmx loads by itself.
document.addEventListener("htmx:response:error", ({ detail: { ctx } }) => {
  if (!ctx.hx.redirect) toast(ctx.response.raw.problem.detail, { error: true });
});
document.addEventListener("htmx:error", ({ detail: { ctx } }) => {
  if (ctx?.sourceEvent.isTrusted !== false) toast(new NoResponse().message, { error: true });
});
