// The public catalogue: the basket's count, quantity buttons and the chosen variant's details.

const $ = (id) => document.getElementById(id);

function showCount() {
  const cookie = document.cookie.match(/(?:^|; )basket=([^;]*)/)?.[1] ?? "";
  const count = [...cookie.matchAll(/:(\d+)/g)].reduce((sum, [, units]) => sum + Number(units), 0);
  $("count").textContent = count;
  $("count").hidden = !count;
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
    $("add").textContent = $("add").dataset[$("add").disabled ? "soldOut" : "add"];
    for (const list of form.querySelectorAll("[data-steps]")) {
      list.hidden = Number(list.dataset.steps) !== common("steps");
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
    input.stepUp(Number(button.dataset.step));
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
