// The list of a phone's chats. Ticks are kept in the form, so they outlast a search or a refresh.

import { refresh } from "../shell/regions.js";
import { touch } from "../shell/unsaved.js";

const POLL_MS = 2000;
// WhatsApp does not signal the end of its history, and the first chats take longest.
const QUIET_MS = 20_000;
const QUIET_WHILE_EMPTY_MS = 120_000;

const list = document.getElementById("chats");
const form = document.getElementById("ticked");
const boxes = () => [...list.querySelectorAll("[type=checkbox]:enabled")];
const ticks = () => [...form.querySelectorAll("[name=contacts]")];
const addressesOf = (field) => JSON.parse(field.value).addresses;

// A contact's name and second address may arrive after the tick.
function tickOf(box) {
  const addresses = addressesOf(box);
  return ticks().find((tick) => addressesOf(tick).some((each) => addresses.includes(each)));
}

function remember(box) {
  touch(form);
  tickOf(box)?.remove();
  if (box.checked) {
    const tick = { type: "hidden", name: "contacts", value: box.value };
    form.append(Object.assign(document.createElement("input"), tick));
  }
  document.getElementById("tick-count").textContent = ticks().length;
}

function restoreTicks() {
  for (const box of boxes()) {
    const tick = tickOf(box);
    box.checked = Boolean(tick);
    if (tick) tick.value = box.value;
  }
}

let total;
let grownAt;
let timer;
function readUntilStable() {
  const summary = list.querySelector("[data-total]").dataset;
  if (summary.total !== total) grownAt = Date.now();
  total = summary.total;
  const quiet = total === "0" ? QUIET_WHILE_EMPTY_MS : QUIET_MS;
  const isArriving = "mayGrow" in list.dataset && Date.now() - grownAt < quiet;
  const notice = document.getElementById("arriving");
  notice.hidden &&= !isArriving;
  notice.classList.toggle("ended", !isArriving || "problem" in summary);
  clearTimeout(timer);
  if (isArriving) timer = setTimeout(refresh, POLL_MS, list);
}

list.addEventListener("change", ({ target }) => remember(target));
list.addEventListener("region:refreshed", restoreTicks);
list.addEventListener("region:refreshed", readUntilStable);
list.addEventListener("click", ({ target }) => {
  if (target.closest("[data-rereads]")) refresh(list);
  const more = target.closest("[data-shows]");
  if (!more) return;
  const shown = document.querySelector("[name=shown]");
  shown.value = more.dataset.shows;
  shown.form.requestSubmit();
});

// On a slow connection, somebody may have ticked before this script ran.
for (const box of boxes()) if (box.checked) remember(box);
readUntilStable();
