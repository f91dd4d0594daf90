// Labels and keypads follow the unit that is being typed.

function showUnit(form) {
  const name = form.elements.unit.value.trim();
  for (const label of form.querySelectorAll("span[data-unit]")) {
    label.textContent = name && label.dataset.unit.split("#").join(name);
  }
  for (const option of form.querySelectorAll("option[data-text]")) {
    option.textContent = `${option.dataset.text} ${name}`;
  }
  for (const input of form.querySelectorAll("[data-quantity], [data-sheet=stock]")) {
    input.inputMode = name ? "decimal" : "numeric";
  }
}

function showUnits() {
  document.querySelectorAll("form:has([name=unit])").forEach(showUnit);
}

document.addEventListener("input", showUnits);
document.addEventListener("htmx:after:swap", showUnits);
// A form has its default values only after this event.
document.addEventListener("reset", () => setTimeout(showUnits));
