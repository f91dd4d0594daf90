// The catalogue's forms: prices and stock in a grid, and the photos of its rows.

import "./units.js";

const MODES = { add: "+#", subtract: "−#", add_percent: "+#%", subtract_percent: "−#%" };

// An empty cell shows the value that it will get: its row's, the one for all, or its current one.
function showInherited(form) {
  for (const input of form.querySelectorAll("[data-sheet]")) {
    const { sheet, current } = input.dataset;
    const row = input.closest(".sheet-row");
    let all = form.querySelector(`[data-all=${sheet}]`)?.value.trim();
    if (all && sheet === "price") all = (MODES[form.elements.mode?.value] ?? "#").replace("#", all);
    const isLeftOut = row.querySelector("[name=product]:not(:checked)");
    const inherited = !isLeftOut && (row.querySelector(`[data-sheet=${sheet}]`).value || all);
    input.placeholder = inherited || current;
    input.classList.toggle("inherits", Boolean(inherited));
  }
}

function showPhoto(input) {
  const sources = [...input.files].map((file) => URL.createObjectURL(file));
  const image = input.closest(".row-photo")?.querySelector("img");
  if (image && sources.length) Object.assign(image, { src: sources[0], hidden: false });
  if (image) return;
  const thumbnail = (src) => Object.assign(new Image(), { src, alt: "", className: "thumbnail" });
  input.form.querySelector(".chosen-photos").replaceChildren(...sources.map(thumbnail));
}

// Add whole units to a quantity. A fraction stays as it was typed.
function stepped({ value, inputMode }, step) {
  const text = inputMode === "decimal" ? value.trim() : value.replace(/\D/g, "");
  const [, whole, fraction] = text.match(/^(\d*(?![\d/]))?(.*)$/);
  const sum = Number(whole ?? 0) + step;
  return sum < 0 ? "0" : sum + fraction.replace(/^\d/, " $&");
}

document.addEventListener("reset", ({ target }) => {
  target.querySelector(".chosen-photos")?.replaceChildren();
});

document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-step], [data-sells-out]");
  const line = button?.closest(".stepper-line, .sheet-line");
  const input = line?.querySelector("[data-sheet=stock], [name^=units-]");
  if (!input) return;
  const step = Number(button.dataset.step);
  const held = button.dataset.sellsOut; // a sold-out shelf still has what orders hold
  input.value = step ? stepped(input, step) : held;
  input.dispatchEvent(new Event("input", { bubbles: true }));
  if (!step) input.form.requestSubmit();
});

document.addEventListener("input", ({ target }) => {
  if (target.matches("[data-ticks-all]")) {
    for (const box of target.form.querySelectorAll("[name=product]")) box.checked = target.checked;
  }
  if (target.form) showInherited(target.form);
});

for (const type of ["htmx:after:swap", "region:refreshed"]) {
  document.addEventListener(type, () => {
    document.querySelectorAll("form:has([data-sheet])").forEach(showInherited);
    document.querySelectorAll(".row-photo input").forEach(showPhoto);
  });
}

// The server reads at most 1,000 fields.
document.addEventListener("formdata", ({ target, formData }) => {
  for (const input of target.querySelectorAll("[data-sheet]")) {
    if (!input.value) formData.delete(input.name);
  }
});

document.addEventListener("change", ({ target }) => target.files && showPhoto(target));
