// Moves tickets on the board: by dragging, by Shift and an arrow key, or by the buttons on a phone.

import { t } from "../shell/i18n.js";
import { refreshAll } from "../shell/regions.js";
import { toast } from "../shell/toast.js";

const board = document.getElementById("board");
const form = document.getElementById("move");
let dragged = null;

// The card is already where it belongs; a refusal puts it back with the next refresh.
function save(card) {
  const column = card.closest("[data-column]");
  if (column.hasAttribute("data-closes-tickets")) {
    toast(t("Open the ticket to close it: that cannot be undone."), { error: true });
    refreshAll();
    return;
  }
  const { ticket } = card.dataset;
  const after = card.previousElementSibling?.dataset.ticket ?? "";
  const values = { ticket, column: column.dataset.column, after };
  card.dataset.edited = JSON.stringify(values); // holds back refreshes until this move is answered
  // The last lost request to each address is sent again, so each card has an address of its own.
  htmx.ajax("POST", `${form.getAttribute("hx-post")}?ticket=${ticket}`, { source: form, values });
}
form.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  const card = document.getElementById(`card-${ctx.values.ticket}`);
  if (card?.dataset.edited === JSON.stringify(ctx.values)) card.removeAttribute("data-edited");
});
form.addEventListener("htmx:response:error", refreshAll);

function step(card, key) {
  const column = card.closest("[data-column]");
  const [neighbour, place] = {
    ArrowLeft: [column.previousElementSibling?.querySelector("ol"), "prepend"],
    ArrowRight: [column.nextElementSibling?.querySelector("ol"), "prepend"],
    ArrowUp: [card.previousElementSibling, "before"],
    ArrowDown: [card.nextElementSibling, "after"],
  }[key];
  if (!neighbour) return;
  neighbour[place](card);
  card.querySelector("a").focus();
  save(card);
}

board.addEventListener("keydown", (event) => {
  const card = event.target.closest("[data-ticket]");
  if (!card || !event.shiftKey || !event.key.startsWith("Arrow")) return;
  event.preventDefault();
  step(card, event.key);
});

board.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-move]");
  if (button) step(button.closest("[data-ticket]"), button.dataset.move);
});

board.addEventListener("dragstart", (event) => {
  dragged = event.target.closest("[data-ticket]");
  dragged?.classList.add("dragged");
  dragged?.querySelector("a").setAttribute("data-edited", ""); // holds back refreshes
});

board.addEventListener("dragover", (event) => {
  const list = event.target.closest("[data-column]")?.querySelector("ol");
  if (!dragged || !list) return;
  event.preventDefault();
  const below = [...list.children].find((card) => {
    const { top, height } = card.getBoundingClientRect();
    return card !== dragged && event.clientY < top + height / 2;
  });
  if (dragged.parentElement !== list || dragged.nextElementSibling !== (below ?? null))
    list.insertBefore(dragged, below);
});

board.addEventListener("drop", (event) => {
  event.preventDefault();
  if (dragged) dragged.dataset.dropped = "";
});

board.addEventListener("dragend", () => {
  if (!dragged) return;
  const dropped = "dropped" in dragged.dataset;
  dragged.classList.remove("dragged");
  dragged.removeAttribute("data-dropped");
  dragged.querySelector("a").removeAttribute("data-edited"); // the card's own mark is its move's
  if (dropped) save(dragged);
  else refreshAll();
  dragged = null;
});
