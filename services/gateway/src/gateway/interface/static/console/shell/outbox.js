// Replies and notes that the server has not confirmed. They stay in this browser, and every console
// page sends them, in order. Two tabs may send the same one: its key makes it act once.

import { t } from "./i18n.js";
import { request, serial } from "./requests.js";
import { newKey } from "./sending.js";

const { member } = document.body.dataset;
const STORAGE_KEY = `outbox ${member}`;
const RETRY_MS = 5000;
const TIMEOUT_MS = 20_000;
const MAX_AGE_MS = 12 * 3600_000; // the server forgets a key after a day
const KEPT_MS = 7 * 24 * 3600_000;
let isFlushWaiting = false;

// Drafts and files use this queue too: a late draft must not bring back a text that was sent.
export const enqueue = serial();
export const outbox = () => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "[]");

function store(entries) {
  localStorage.setItem(STORAGE_KEY, JSON.stringify(entries));
  document.dispatchEvent(new Event("outbox:changed"));
}

export const removeFromOutbox = ({ key }) => store(outbox().filter((each) => each.key !== key));

export function addToOutbox(message) {
  store([...outbox(), { ...message, key: newKey(), at: Date.now() }]);
  flush();
}

// A refused message stays, with its error, until it is taken back or discarded.
const refuse = ({ key }, error) =>
  store(outbox().map((each) => (each.key === key ? { ...each, error } : each)));

function noticeOf(entry) {
  const make = (tag, values) => Object.assign(document.createElement(tag), values);
  const notice = make("p", { className: "banner bad", role: "alert" });
  const reason = t("A message was not sent: %(reason)s", { reason: entry.error });
  const text = make("span", { textContent: entry.text });
  text.prepend(make("a", { href: entry.url, textContent: reason }));
  const onclick = () => removeFromOutbox(entry);
  notice.append(text, make("button", { className: "button", textContent: t("Discard"), onclick }));
  return notice;
}

function showRefused() {
  const refused = outbox().filter(({ error }) => error);
  document.getElementById("refused")?.replaceChildren(...refused.map(noticeOf));
}

// Removes messages and drafts, of any member: a shop's phone is often shared.
function forget(isUnwanted) {
  for (const key of Object.keys(localStorage).filter((each) => /^(outbox|draft) /.test(each))) {
    const entries = [JSON.parse(localStorage.getItem(key))].flat();
    if (entries.every((entry) => isUnwanted(entry, key))) localStorage.removeItem(key);
  }
}

async function sendAll() {
  isFlushWaiting = false;
  for (const entry of outbox().filter(({ error }) => !error)) {
    if (Date.now() - entry.at > MAX_AGE_MS) {
      refuse(entry, t("It waited too long. Check the chat before you send it again."));
      continue;
    }
    try {
      await request(`${entry.url}/messages`, {
        method: "POST",
        body: new URLSearchParams({ as: entry.mode, text: entry.text }),
        headers: { "idempotency-key": entry.key, "x-reply-to": entry.quote?.id ?? "" },
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      removeFromOutbox(entry);
    } catch ({ status, message }) {
      if (!status || status === 401) return;
      refuse(entry, message);
    }
  }
}

function flush() {
  if (isFlushWaiting || outbox().every(({ error }) => error)) return;
  isFlushWaiting = true;
  enqueue(sendAll);
}

const SIGN_OUT = "[hx-post='/console/logout']";
function askBeforeSigningOut({ target }) {
  const button = target.closest(SIGN_OUT);
  if (outbox().length) button?.setAttribute("hx-confirm", t("Unsent messages will be lost."));
  else button?.removeAttribute("hx-confirm");
}
addEventListener("click", askBeforeSigningOut, true);
document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  if (ctx.sourceElement.matches(SIGN_OUT)) forget((_, key) => key.includes(member));
});

forget(({ at }) => Date.now() - at > KEPT_MS);
document.addEventListener("outbox:changed", showRefused);
showRefused();
setInterval(flush, RETRY_MS);
document.addEventListener("live:changed", flush);
addEventListener("storage", () => document.dispatchEvent(new Event("outbox:changed")));
flush();
