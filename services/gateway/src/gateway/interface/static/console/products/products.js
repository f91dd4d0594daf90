// The catalogue's forms: prices and stock in a grid, and the photos of its rows.

const MODES = { add: "+#", subtract: "−#", add_percent: "+#%", subtract_percent: "−#%" };

// An empty cell shows the value that it will get: its row's, the one for all, or its current one.
function showInherited(form) {
  for (const input of form.querySelectorAll("[data-sheet]")) {
    const { sheet, current } = input.dataset;
    const row = input.closest(".sheet-row");
    let all = form.querySelector(`[data-all=${sheet}]`).value.trim();
    if (all && sheet === "price") all = (MODES[form.elements.mode?.value] ?? "#").replace("#", all);
    const isLeftOut = row.querySelector("[name=product]:not(:checked)");
    const inherited = !isLeftOut && (row.querySelector(`[data-sheet=${sheet}]`).value || all);
    input.placeholder = inherited || current;
    input.classList.toggle("inherits", Boolean(inherited));
  }
}

function showPhoto(input) {
  const image = input.closest(".row-photo")?.querySelector("img");
  if (!image || !input.files.length) return;
  image.src = URL.createObjectURL(input.files[0]);
  image.hidden = false;
}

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
document.addEventListener("htmx:config:request", ({ detail: { ctx } }) => {
  for (const input of ctx.request.form?.querySelectorAll("[data-sheet]") ?? []) {
    if (!input.value) ctx.request.body.delete(input.name);
  }
});

document.addEventListener("change", ({ target }) => target.files && showPhoto(target));

// A refresh changes only the value attribute, which a field ignores once somebody has typed in it.
document.addEventListener("region:refreshed", ({ target }) => {
  for (const input of target.querySelectorAll(".variant input:not([data-edited])")) {
    if (input.value !== input.defaultValue) input.value = input.defaultValue;
  }
});
