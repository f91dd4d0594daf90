// The public catalogue: the basket's count, quantity buttons and the chosen variant's details.

const $ = (id) => document.getElementById(id);

function showCount() {
  const cookie = document.cookie.match(/(?:^|; )basket=([^;]*)/)?.[1] ?? "";
  // "~" marks goods by weight or length, of which any quantity is one item.
  const entries = [...cookie.matchAll(/:(\d+)|~/g)];
  const count = entries.reduce((sum, [, units]) => sum + Number(units ?? 1), 0);
  $("count").textContent = count;
  $("count").hidden = !count;
}

function showUnit(form, name, steps, per) {
  form.querySelector(".buy .stepper").dataset.unitSteps = steps;
  form.querySelector(".buy .unit").textContent = name;
  for (const suffix of form.querySelectorAll("[data-per]")) {
    suffix.textContent = per;
  }
}

// Moves to the next quarter, half or whole: the smallest of them that the unit is sold in.
function stepFraction(input, direction) {
  const parts = [4, 2, 1].find((count) => input.parentElement.dataset.unitSteps % count === 0);
  const typed = (Number(input.value.replace(",", ".")) || 0) * parts;
  const next = direction > 0 ? Math.floor(typed) + 1 : Math.ceil(typed) - 1;
  if (next < 1) return;
  const language = document.documentElement.lang;
  input.value = (next / parts).toLocaleString(language, { useGrouping: false });
}

function followChoices(form, variants) {
  const axes = [...form.querySelectorAll("[data-axis]")];
  const anyPrice = $("price").textContent;
  const matching = (values) =>
    variants.filter((variant) =>
      values.every((value, at) => !value || variant.values[at] === value),
    );
  let shownImage = null;

  function show() {
    const chosen = axes.map((axis) => axis.querySelector(":checked")?.value);
    axes.forEach((axis, at) => {
      for (const input of axis.querySelectorAll("input")) {
        const others = matching(chosen.map((value, place) => (place === at ? input.value : value)));
        input.parentElement.classList.toggle("gone", !others.some((each) => each.available));
      }
    });
    const found = matching(chosen);
    const common = (name) =>
      new Set(found.map((each) => each[name])).size === 1 ? found[0][name] : null;
    $("price").textContent = common("price") ?? anyPrice;
    for (const note of form.querySelectorAll("[data-sale]")) {
      note.hidden = note.dataset.sale !== String(common("sale") ?? "any");
    }
    $("add").disabled = !found.some((each) => each.available);
    const { add, soldOut } = $("add").dataset;
    $("add").textContent = $("add").disabled ? (common("soldOut") ?? soldOut) : add;
    showUnit(form, common("unit") ?? "", common("unitSteps") ?? 1, common("per") ?? "");
    for (const count of form.querySelectorAll(".option .stepper input")) {
      count.disabled = !count.closest(".option").querySelector(":checked");
    }
    for (const list of form.querySelectorAll("[data-terms]")) {
      list.hidden = Number(list.dataset.terms) !== common("terms");
    }
    const image = common("image");
    if (image !== null && image !== shownImage) {
      const gallery = document.querySelector(".gallery");
      gallery.scrollLeft = gallery.children[image].offsetLeft - gallery.children[0].offsetLeft;
    }
    shownImage = image;
  }
  form.addEventListener("change", show);
  addEventListener("pageshow", show);
  show();
}

for (const button of document.querySelectorAll("[data-step]")) {
  button.addEventListener("click", () => {
    const input = button.parentElement.querySelector("input");
    const direction = Number(button.dataset.step);
    if (input.type === "number") input.stepUp(direction);
    else stepFraction(input, direction);
    input.dispatchEvent(new Event("change", { bubbles: true }));
  });
}
for (const form of document.querySelectorAll("[data-submit-on-change]")) {
  form.addEventListener("change", () => form.reportValidity() && form.submit());
}
if ($("product")) followChoices($("product"), JSON.parse($("variants").textContent));
const category = document.querySelector(".categories [aria-current=true]");
if (category) category.parentElement.scrollLeft = category.offsetLeft - 48;
addEventListener("pageshow", showCount);
showCount();
