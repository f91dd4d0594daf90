// Knows which forms hold changes that are not saved.

// Filters and the composer post nothing, and a form with its own trigger saves itself.
const FORMS = "form[hx-post]:not([hx-trigger])";
const IGNORED = "[type=search], [autocomplete=username], [autocomplete=current-password]";
const valuesBefore = new WeakMap();
const touched = new Set();
// The lost requests of controls that save themselves, by address.
export const unsent = new Map();
// The requests that wait for an earlier one of their form.
export const waiting = new Set();

const valuesOf = (form) =>
  JSON.stringify(
    [...form.elements]
      .filter((field) => field.name && !field.matches(IGNORED))
      .map((field) => [field.value, field.checked]),
  );

// The values are taken just before the first change, since a refresh may alter them until then.
function remember({ target }) {
  const form = target?.closest?.(FORMS);
  if (form && !touched.has(form)) valuesBefore.set(form, valuesOf(form));
  return form;
}

function touch(form) {
  if (!form) return;
  touched.add(form);
  document.dispatchEvent(new Event("form:touched"));
}

export const hasUnsaved = (within = document) =>
  [...unsent.values(), ...waiting].some(({ sourceElement }) => within.contains(sourceElement)) ||
  [...touched].some(
    (form) =>
      within.contains(form) &&
      !form.closest("dialog:not([open])") &&
      valuesOf(form) !== valuesBefore.get(form),
  );
export function forgetUnsaved() {
  touched.clear();
  unsent.clear();
  waiting.clear();
}

for (const type of ["focusin", "pointerdown", "beforeinput"]) addEventListener(type, remember);
addEventListener("input", ({ target }) => target.matches(IGNORED) || touch(target.closest(FORMS)));
addEventListener("reset", ({ target }) => touched.delete(target));

// A button may change a form through the server, as "Add" does in a new order.
document.addEventListener("htmx:before:request", ({ detail: { ctx } }) => {
  if (ctx.sourceEvent?.type === "click" && ctx.target !== ctx.sourceElement) touch(remember(ctx));
});
document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  const { headers, status } = ctx.response;
  if (headers.has("hx-redirect") || headers.has("hx-refresh")) forgetUnsaved();
  else if (headers.has("x-done")) touched.delete(ctx.request.form);
  else if (status < 400) touched.delete(ctx.sourceElement);
});
