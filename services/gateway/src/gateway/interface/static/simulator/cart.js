// The shop's WhatsApp catalogue: choosing a cart, and showing one that was sent.

import { t } from "../console/shell/i18n.js";
import { ask } from "./dialogs.js";

export async function askCart(api, act) {
  const dialog = document.getElementById("cart-dialog");
  const search = dialog.querySelector("[name=search]");
  const chosen = new Map();
  const show = async () => {
    const asked = search.value;
    const { data } = await api.catalogue(asked);
    if (asked !== search.value) return;
    document
      .getElementById("catalogue")
      .replaceChildren(...data.map((item) => entry(item, chosen)));
  };
  dialog.querySelector("form").reset();
  search.oninput = show;
  await show();
  return ask(dialog, (data) => {
    const items = [...chosen.values()].filter((each) => each.quantity > 0);
    if (!items.length) throw new Error(t("Add at least one product."));
    return act({ items, note: data.get("note") });
  });
}

export function cartCard({ order }) {
  const list = document.createElement("ul");
  list.className = "cart-card";
  for (const item of order.items) {
    list.appendChild(document.createElement("li")).textContent =
      `${item.quantity} × ${item.name || item.sku}`;
  }
  return list;
}

function entry({ sku, name }, chosen) {
  const label = document.createElement("label");
  const input = Object.assign(document.createElement("input"), {
    type: "number",
    min: 0,
    max: 99,
    placeholder: "0",
  });
  input.value = chosen.get(sku)?.quantity || "";
  input.addEventListener("input", () =>
    chosen.set(sku, { sku, name: name.slice(0, 100), quantity: Number(input.value) }),
  );
  label.append(name, input);
  return label;
}
