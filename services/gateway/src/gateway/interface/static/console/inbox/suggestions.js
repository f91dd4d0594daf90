// The menu above the composer: quick replies after "/" in a reply, colleagues after "@" in a note.

import { $, composerMode, textField } from "./page.js";

const TOKENS = { reply: /^\/\S*$/, note: /(?<=^|\s)@\S*$/ };

const options = () => [...$("suggestions").children];
const offered = () => ($("suggestions").hidden ? [] : options().filter((option) => !option.hidden));
const selected = () => offered().find((option) => option.ariaSelected === "true");
const beforeCaret = () =>
  textField().value.slice(0, composerMode() === "note" ? textField().selectionStart : undefined);
const token = () => beforeCaret().match(TOKENS[composerMode()])?.[0];

function select(option) {
  for (const each of options()) each.ariaSelected = String(each === option);
  if (option) textField().setAttribute("aria-activedescendant", option.id);
  else textField().removeAttribute("aria-activedescendant");
  option?.scrollIntoView({ block: "nearest" });
}

function offer(start) {
  for (const option of options()) {
    option.hidden =
      option.dataset.mode !== composerMode() ||
      !start ||
      !option.dataset.fills.toLowerCase().startsWith(start.toLowerCase());
  }
  $("suggestions").hidden = options().every((option) => option.hidden);
  select(offered().find((option) => option.dataset.fills === start) ?? offered()[0]);
}

// The server expands a shortcut when it is sent, so the composer shows what it stands for.
function preview() {
  const shortcut =
    composerMode() === "reply" &&
    textField()
      .value.match(/^(\/\S+)\s/)?.[1]
      .toLowerCase();
  const text = options().find((option) => option.dataset.fills === shortcut)?.lastElementChild
    .textContent;
  Object.assign($("quick-preview"), { textContent: text ?? "", hidden: !text });
}

function fill(option) {
  const field = textField();
  const end = token() ? beforeCaret().length : 0;
  field.setRangeText(`${option.dataset.fills} `, end - (token()?.length ?? 0), end, "end");
  field.focus();
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

// Completes a half-typed shortcut or name instead of letting it be sent. Returns whether it did.
export function completeShortcut() {
  const option = selected();
  if (!option || option.dataset.fills.toLowerCase() === token()?.toLowerCase()) return false;
  fill(option);
  return true;
}

// Returns whether the menu has used the key.
export function handleSuggestionKey(event) {
  const all = offered();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!all.length) return false;
  if (step) select(all.at((all.indexOf(selected()) + step) % all.length));
  else if (event.key === "Tab" && !event.shiftKey) fill(selected());
  else if (event.key === "Escape") offer(null);
  else return false;
  event.preventDefault();
  return true;
}

document.addEventListener("input", ({ target }) => {
  if (target !== textField() && target.name !== "as") return;
  offer(token());
  preview();
});

document.addEventListener("click", ({ target }) => {
  if (!textField()) return;
  const option = target.closest("#suggestions [role=option]");
  if (option) fill(option);
  else if (target.closest("#show-quick-replies")) {
    offer($("suggestions").hidden ? "/" : null);
    textField().focus();
  } else if (!target.closest("#composer")) offer(null);
});
