// The inbox: opening a chat without leaving the list, and marking it as read.

import { refresh } from "../shell/regions.js";
import { request } from "../shell/requests.js";
import { toast } from "../shell/toast.js";
import { holdBack } from "../shell/unsaved.js";
import "./assistant.js";
import "./composer.js";
import "./keys.js";
import { markOpenRow } from "./list.js";
import { $, chatUrl, closePanel } from "./page.js";
import "./presence.js";
import "./thread.js";
import "./viewport.js";

const INBOX = "/console/inbox";
let latest;

// Parts of the page learn of a change of chat from chat:closing and chat:opened.
async function show(path) {
  const mine = Symbol();
  latest = mine;
  $("talk").setAttribute("aria-busy", "true");
  try {
    const html = path === INBOX ? "" : await request(`${path}/chat${location.search}`);
    if (mine !== latest) return false;
    if (chatUrl()) document.dispatchEvent(new Event("chat:closing"));
    $("talk").classList.remove("shows-panel");
    $("talk").innerHTML = html;
    htmx.process($("talk"));
    opened();
    if (chatUrl()) refresh($("talk-head")); // an event may have come while the chat was loading
    return true;
  } catch (error) {
    toast(error.message, { error: true });
    return false;
  } finally {
    $("talk").removeAttribute("aria-busy");
  }
}

function opened() {
  markOpenRow();
  if (!chatUrl()) return;
  document.dispatchEvent(new Event("chat:opened"));
  // The list is hidden on a phone, and the focus with it.
  if (!$("conversations").checkVisibility({ visibilityProperty: true }))
    $("thread").focus({ focusVisible: false });
  markRead();
}

async function markRead() {
  const header = document.querySelector("#talk-head [data-unread]");
  if (!header || document.hidden) return;
  header.removeAttribute("data-unread");
  await request(`${chatUrl()}/seen`, { method: "POST" }).catch(() => {});
  refresh($("inbox-tabs"));
}

// No event announces a message that the commerce agent has not processed.
setInterval(() => document.hidden || refresh($("inbox-tabs")), 30_000);

function openTicketDialog(button) {
  const form = $("new-ticket").querySelector("form");
  form.reset();
  form.setAttribute("hx-post", button.dataset.ticket);
  form.elements.text.value =
    button.parentElement.querySelector(".text, .kind, .file")?.textContent.trim().slice(0, 2000) ??
    "";
  $("new-ticket").showModal();
}

document.addEventListener("click", async (event) => {
  const { target } = event;
  if (target.closest("[data-toggles-panel]") && $("talk").classList.toggle("shows-panel"))
    holdBack();
  if (target.closest("#close-why")) $("why").replaceChildren();
  if (target.closest("[data-ticket]")) openTicketDialog(target.closest("[data-ticket]"));
  const link = target.closest(".person, #back");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if (link.pathname !== chatUrl() && (await show(link.pathname)))
    history.pushState(null, "", link.pathname + location.search);
});

document.addEventListener("back", (event) => closePanel() && event.preventDefault());
document.addEventListener("focusin", ({ target }) => target.id === "close-why" && holdBack());

let search = location.search;
document.addEventListener("region:refreshed", ({ target }) => {
  search = location.search;
  if (target.id === "talk-head") markRead();
});
// The header also shows the shop's pause and the customer, whose events do not name the chat.
document.addEventListener("live:changed", ({ detail }) => {
  if (chatUrl() && /^(tenant|customer)\./.test(detail.name)) refresh($("talk-head"));
});
addEventListener("popstate", () => {
  if (location.search !== search) location.reload();
  else if (location.pathname !== (chatUrl() ?? INBOX)) show(location.pathname);
});
document.addEventListener("visibilitychange", markRead);
document.addEventListener("htmx:after:swap", ({ detail }) => {
  if (detail.ctx?.target === $("why")) $("close-why")?.focus();
});
opened();
