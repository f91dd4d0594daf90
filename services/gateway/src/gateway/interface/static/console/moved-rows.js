// When a tap adds or removes a row, the second tap of a double tap would land on another one.
// So the rows, which are marked `data-row`, take no taps for a moment after they have moved.

const PAUSE_MS = 1000;
const region = document.getElementById("rows");
const rowIds = () => [...region.querySelectorAll("[data-row]")].map(({ id }) => id).join();
let shown = rowIds();
let timer;

new MutationObserver(() => {
  const before = shown;
  shown = rowIds();
  if (shown.startsWith(before)) return; // rows added at the end move no others
  region.classList.add("has-moved");
  clearTimeout(timer);
  timer = setTimeout(() => region.classList.remove("has-moved"), PAUSE_MS);
}).observe(region, { childList: true, subtree: true, attributeFilter: ["id"] });
