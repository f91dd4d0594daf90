// Shows the options of a product that was just added above the order's bar, if its line is out of
// view. The page does not scroll, so the tiles stay where they are.

const lines = document.getElementById("order-lines");

function showOptions() {
  const panel = lines.querySelector("[data-just-added]");
  if (!panel) return;
  panel.removeAttribute("data-just-added");

  const bar = document.querySelector(".order-bar").getBoundingClientRect();
  const limit = Math.min(bar.top, innerHeight);
  const { top, bottom } = panel.getBoundingClientRect();
  if (limit <= 0 || (top >= 0 && bottom <= limit)) return;

  // They are set on the list, because a preview resets the panel's own attributes.
  lines.style.setProperty("--panel-bottom", `${innerHeight - limit}px`);
  lines.style.setProperty("--panel-left", `${bar.left}px`);
  lines.style.setProperty("--panel-width", `${bar.width}px`);
  panel.togglePopover(true);
}

new MutationObserver(showOptions).observe(lines, {
  subtree: true,
  childList: true,
  attributeFilter: ["data-just-added"],
});
