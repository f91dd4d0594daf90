// The ticked orders of a packing tab. They stay ticked across live refreshes and a visit to a
// printout, and an order that arrives meanwhile is never ticked.

import { t } from "../shell/i18n.js";

const query = new URLSearchParams(location.search);
const KEY = `packing ${query.get("group") ?? "ready"} ${query.get("cursor")}`;
const region = document.getElementById("packing");
let ticked = new Set(JSON.parse(sessionStorage.getItem(KEY)));

const boxes = (filter = "") => [...region.querySelectorAll(`[name=order_ids]${filter}`)];

function show() {
  for (const box of boxes()) box.checked = ticked.has(box.value);
  ticked = new Set(boxes(":checked").map((box) => box.value));
  sessionStorage.setItem(KEY, JSON.stringify([...ticked]));
  const all = document.getElementById("select-all");
  if (all) all.checked = ticked.size > 0 && !boxes(":not([data-blocked], :checked)").length;
  document.getElementById("packing-actions").hidden = !ticked.size;
  document.getElementById("parcel-steps").hidden = !boxes("[data-parcel]:checked").length;
  document.getElementById("ticked").textContent = t("%(count)s selected", { count: ticked.size });
}

region.addEventListener("input", (event) => {
  const { id, checked, value } = event.target;
  if (id !== "select-all") ticked[checked ? "add" : "delete"](value);
  else ticked = new Set(checked ? boxes(":not([data-blocked])").map((box) => box.value) : []);
  show();
});
region.addEventListener("region:refreshed", show);

// On a slow connection a box can be ticked before this script runs.
const early = document.getElementById("select-all")?.checked ? ":not([data-blocked])" : ":checked";
for (const box of boxes(early)) ticked.add(box.value);
show();
