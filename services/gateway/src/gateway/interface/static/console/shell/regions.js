// Regions: parts of a page that are refreshed alone, keeping scroll, focus and typed text.

import { setOnline } from "./live.js";
import { whileBusy } from "./ready.js";
import { send, sleep } from "./sending.js";

const MIN_INTERVAL_MS = 700;
const RETRY_MS = 3000;
const TYPING_DELAY_MS = 250;
const states = new WeakMap();
let actions = 0;

const regions = () => [...document.querySelectorAll("[data-region]")];
const sourceOf = (region) => region.dataset.source ?? location.pathname + location.search;

// A burst of events causes one request now and one after it, never one for each event.
export async function refresh(region) {
  if (states.has(region)) {
    states.get(region).again = true;
    return;
  }
  const state = { again: true };
  states.set(region, state);
  while (state.again && region.isConnected) {
    state.again = false;
    const skipped = new Promise((resolve) => {
      state.skipPause = resolve;
    });
    const loaded = await whileBusy(load(region));
    state.again ||= !loaded;
    await Promise.race([sleep(loaded ? MIN_INTERVAL_MS : RETRY_MS), skipped]);
  }
  states.delete(region);
}

// What the user did shows at once: the pause between refreshes is for events.
function refreshNow(region) {
  states.get(region)?.skipPause();
  refresh(region);
}

// Follows each action. A response that was requested before the action would show the old values.
export function refreshAll() {
  actions += 1;
  regions().forEach(refreshNow);
}

// Returns false if the region must be tried again.
async function load(region) {
  const source = sourceOf(region);
  const actionsBefore = actions;
  const headers = { "hx-request": "true", "hx-current-url": location.href, "x-region": region.id };
  let response, text;
  try {
    // With its cache, Chromium sends requests for the same address one after another.
    response = await send(source, { headers, cache: "no-store" });
    text = await response.text();
  } catch {
    setOnline(false);
    return false;
  }
  if (response.headers.has("hx-redirect")) location.href = response.headers.get("hx-redirect");
  setOnline(response.status < 500);
  if (response.status >= 500 || isBeingEdited(region)) return false;
  const isCurrent = source === sourceOf(region) && actions === actionsBefore;
  if (response.ok && isCurrent && region.isConnected) {
    await htmx.swap({ text, target: region, swap: "innerMorph", sourceElement: region });
    region.dispatchEvent(new CustomEvent("region:refreshed", { bubbles: true }));
  }
  region.removeAttribute("aria-busy");
  return true;
}

const isBeingEdited = (region) => region.querySelector("[data-edited], dialog[open]") !== null;

function concerns(region, { name, ids }) {
  const { on, about } = region.dataset;
  if (!on) return false;
  if (!name) return true;
  const named = on.split(" ").some((each) => name === each || name.startsWith(`${each}.`));
  return named && (!about || Object.values(ids).includes(about));
}

document.addEventListener("live:changed", ({ detail }) => {
  regions()
    .filter((region) => concerns(region, detail))
    .forEach(refresh);
});

// A refresh keeps the region's own attributes, so polling that ends is marked on its content.
const POLLED = "[data-region]:is([data-poll], :has(progress[data-poll]))";
setInterval(() => {
  if (!document.hidden) document.querySelectorAll(POLLED).forEach(refresh);
}, 2000);

// Filters live in the address, so that a refresh, a reload and a shared link all keep them.
let typingTimer;
function applyFilters(form) {
  const url = new URL(location.href);
  url.searchParams.delete("cursor");
  for (const { name } of form.elements) url.searchParams.delete(name);
  for (const [name, value] of new FormData(form)) {
    // Text pasted from a PDF may hold NUL, which the server refuses in an address.
    if (value) url.searchParams.append(name, value.replaceAll("\0", ""));
  }
  history.replaceState(history.state, "", url);
  for (const id of form.dataset.filters.split(" ")) {
    const region = document.getElementById(id);
    region.setAttribute("aria-busy", "true");
    refreshNow(region);
  }
}

for (const type of ["input", "submit"]) {
  document.addEventListener(type, (event) => {
    const form = event.target.closest("[data-filters]");
    if (!form) return;
    event.preventDefault();
    clearTimeout(typingTimer);
    typingTimer = setTimeout(
      applyFilters,
      event.target.type === "search" ? TYPING_DELAY_MS : 0,
      form,
    );
  });
}

// On a slow connection, somebody may have typed before this script ran.
for (const box of document.querySelectorAll("[data-filters] [type=search]")) {
  if (box.value !== box.defaultValue) applyFilters(box.form);
}
