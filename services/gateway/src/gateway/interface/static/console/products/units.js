// Labels, keypads and the offered steps follow the unit and the price that are being typed.

import { request } from "../shell/requests.js";

function showUnit(form) {
  const name = form.elements.unit.value.trim();
  for (const label of form.querySelectorAll("span[data-unit]")) {
    label.textContent = name && label.dataset.unit.split("#").join(name);
  }
  for (const option of form.querySelectorAll("option[data-text]")) {
    option.textContent = `${option.dataset.text} ${name}`;
  }
  const isDivisible = Number(form.elements.steps?.value) > 1;
  for (const input of form.querySelectorAll("[data-quantity], [data-sheet=stock]")) {
    input.inputMode = isDivisible ? "decimal" : "numeric";
  }
}

// The chosen step stays, so that saving can name the nearest prices. So do all if the request fails.
async function offerSteps(form) {
  const { price, steps } = form.elements;
  if (!price || !steps?.closest("details").open) return;
  const typed = price.value;
  const address = `/console/products/steps?${new URLSearchParams({ price: typed })}`;
  const offered = (await request(address).catch(() => null))?.split(" ");
  if (price.value !== typed) return;
  for (const option of steps.options) {
    option.disabled = Boolean(offered) && !option.selected && !offered.includes(option.value);
  }
}

function showUnits() {
  document.querySelectorAll("form:has([name=unit])").forEach(showUnit);
}

document.addEventListener("input", showUnits);
document.addEventListener("htmx:after:swap", showUnits);
// A form has its default values only after this event.
document.addEventListener("reset", () => setTimeout(showUnits));
document.addEventListener(
  "change",
  ({ target }) => target.name === "price" && offerSteps(target.form),
);
document.addEventListener(
  "toggle",
  ({ target }) => target.matches("details:has([name=steps])") && offerSteps(target.closest("form")),
  true,
);
