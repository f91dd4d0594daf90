// The composer's writing help. Its text goes into the field or a panel, and is never sent from here.

import { t } from "../shell/i18n.js";
import { setText, showError } from "./composer.js";
import { $, chatUrl, composerMode, request, textField } from "./page.js";

let replaced; // what Undo brings back

function toggleMenu(open) {
  $("assistant-menu").hidden = !open;
  $("assistant-toggle").setAttribute("aria-expanded", open);
  if (open) [...$("assistant-menu").children].find((item) => item.checkVisibility()).focus();
}

function showStatus(message, { undo = false } = {}) {
  $("assistant-status").textContent = message;
  $("assistant-undo").hidden = !undo;
}

function showSummary(html) {
  $("why").innerHTML = html;
  $("close-why").focus();
}

async function ask({ assist, language = "" }) {
  const [form, text, mode] = [$("composer"), textField().value, composerMode()];
  const toggle = $("assistant-toggle");
  toggleMenu(false);
  toggle.disabled = true;
  textField().focus();
  showError(form, "");
  showStatus(t("The AI is writing…"));
  try {
    const result = await request(`${chatUrl()}/${assist}`, {
      method: "POST",
      body: new URLSearchParams({ text, language }),
    });
    if (!form.isConnected) return; // another chat is open now
    showStatus("");
    if (assist === "summary") return showSummary(result);
    if (text !== textField().value || mode !== composerMode())
      return showStatus(t("You changed the text meanwhile, so it was kept."));
    replaced = text;
    setText(result);
    showStatus(t("Written by the AI. Check it before you send."), { undo: true });
  } catch ({ message }) {
    if (form.isConnected) showStatus("");
    showError(form, message);
  } finally {
    toggle.disabled = false;
  }
}

const isMenuOpen = () => $("assistant-menu")?.hidden === false;

document.addEventListener("click", ({ target }) => {
  const item = target.closest("[data-assist]");
  if (item) ask(item.dataset);
  else if (target.closest("#assistant-toggle")) toggleMenu(!isMenuOpen());
  else if (isMenuOpen()) toggleMenu(false);
  if (target.closest("#assistant-undo")) {
    setText(replaced);
    showStatus("");
    textField().focus();
  }
});

// Captured, so that Escape closes only the menu.
document.addEventListener(
  "keydown",
  (event) => {
    if (event.key !== "Escape" || !isMenuOpen()) return;
    event.stopPropagation();
    toggleMenu(false);
    $("assistant-toggle").focus();
  },
  true,
);

// Undo ends with the text that it belongs to, so a note cannot come back as a reply.
document.addEventListener("submit", ({ target }) => target.id === "composer" && showStatus(""));
document.addEventListener("change", ({ target }) => target.name === "as" && showStatus(""));
