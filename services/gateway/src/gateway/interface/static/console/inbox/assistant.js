// The composer's writing help. Its text goes into the field or a panel, and is never sent from here.

import { t } from "../shell/i18n.js";
import { request } from "../shell/requests.js";
import { setText, showError } from "./composer.js";
import { $, chatUrl, composerMode, textField } from "./page.js";

let replaced; // what Undo brings back

function showStatus(message, { undo = false } = {}) {
  $("assistant-status").textContent = message;
  $("assistant-undo").hidden = !undo;
}

function showSummary(html) {
  $("why").innerHTML = html;
  $("close-why").focus();
}

function offer(text) {
  replaced = textField().value;
  setText(text);
  showStatus(t("Written by the AI. Check it before you send."), { undo: true });
}

async function ask({ assist, language = "" }) {
  const [form, text, mode] = [$("composer"), textField().value, composerMode()];
  const buttons = $("assistant");
  buttons.disabled = true;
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
    offer(result);
  } catch ({ message }) {
    if (form.isConnected) showStatus("");
    showError(form, message);
  } finally {
    buttons.disabled = false;
  }
}

document.addEventListener("click", ({ target }) => {
  const item = target.closest("[data-assist]");
  if (item) ask(item.dataset);
  const proposed = target.closest("[data-proposed-reply]");
  if (proposed) {
    $("composer").querySelector("[name=as][value=reply]").click();
    offer(proposed.dataset.proposedReply);
    textField().focus();
  }
  if (target.closest("#assistant-undo")) {
    setText(replaced);
    showStatus("");
    textField().focus();
  }
});

// Undo ends with the text that it belongs to, so a note cannot come back as a reply.
document.addEventListener("submit", ({ target }) => target.id === "composer" && showStatus(""));
document.addEventListener("change", ({ target }) => target.name === "as" && showStatus(""));
