// What outlasts the page, in this browser: replies and notes that the server has not confirmed, and
// refusals. Every console page queues the former. If two tabs send one, its key makes it act once.

import { element } from "./elements.js";
import { t } from "./i18n.js";
import { enqueue, isQueueEmpty, NoResponse, newKey } from "./queue.js";
import { request } from "./requests.js";

const { member } = document.body.dataset;
const STORAGE_KEY = `outbox ${member}`;
const SIGN_OUT = "[hx-post='/console/logout']";
const FLUSH_MS = 5000;
const TIMEOUT_MS = 20_000;
const MAX_AGE_MS = 12 * 3600_000; // the server forgets a key after a day
const KEPT_MS = 7 * 24 * 3600_000;
const refusedTaps = new Set();

export const outbox = () => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "[]");
const waiting = () => outbox().filter(({ error }) => !error);

function store(entries) {
  localStorage.setItem(STORAGE_KEY, JSON.stringify(entries));
  document.dispatchEvent(new Event("outbox:changed"));
}

export const removeFromOutbox = ({ key }) => store(outbox().filter((each) => each.key !== key));

export function addToOutbox(message) {
  store([...outbox(), { ...message, key: newKey(), at: Date.now() }]);
  waiting().forEach(queue); // all, so that it does not overtake what another tab has left
}

// A refused tap has nothing to enter again, so its notice ends with the page.
export function noteRefusedTap(error) {
  refusedTaps.add(error);
  show();
}

export function keepRefusal(error) {
  if (!outbox().some((each) => each.error === error)) addToOutbox({ url: location.href, error });
}

// A refused message stays, with its error, until it is taken back or discarded.
async function deliver({ key, url, mode, text, quote, at }) {
  if (!waiting().some((each) => each.key === key)) return; // it has been sent meanwhile
  const body = new URLSearchParams({ as: mode, text });
  const headers = { "x-reply-to": quote?.id ?? "" };
  try {
    if (Date.now() - at > MAX_AGE_MS)
      throw new Error(t("It waited too long. Check the chat before you send it again."));
    await request(`${url}/messages`, { method: "POST", body, headers, key, timeout: TIMEOUT_MS });
    removeFromOutbox({ key });
  } catch (error) {
    if (error instanceof NoResponse || error.status === 401) throw new NoResponse();
    store(outbox().map((each) => (each.key === key ? { ...each, error: error.message } : each)));
  }
}

const queue = (entry) => enqueue({ send: () => deliver(entry) });
// Takes over what an earlier page or another tab has left.
const flush = () => isQueueEmpty() && waiting().forEach(queue);

function noticeOf({ key, url, mode, text = "", error: reason }) {
  const title = mode
    ? t("A message was not sent: %(reason)s", { reason })
    : t("A change was not saved: %(reason)s", { reason });
  const onclick = () => {
    refusedTaps.delete(reason);
    removeFromOutbox({ key });
  };
  const content = element("span", {}, element("a", { href: url }, title), text);
  const button = element("button", { className: "button", onclick }, t("Discard"));
  return element("p", { className: "banner bad", role: "alert" }, content, button);
}

function show() {
  const taps = [...refusedTaps].map((error) => ({ url: location.href, error }));
  const refused = [...outbox().filter(({ error }) => error), ...taps];
  document.getElementById("refused")?.replaceChildren(...refused.map(noticeOf));
  const question = outbox().some(({ mode }) => mode) ? t("Unsent messages will be lost.") : "";
  for (const each of document.querySelectorAll(SIGN_OUT)) each.setAttribute("hx-confirm", question);
}

// Removes messages and drafts, of any member: a shop's phone is often shared.
function forget(isUnwanted) {
  for (const key of Object.keys(localStorage).filter((each) => /^(outbox|draft) /.test(each))) {
    const entries = [JSON.parse(localStorage.getItem(key))].flat();
    if (entries.every((entry) => isUnwanted(entry, key))) localStorage.removeItem(key);
  }
}

document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  if (ctx.sourceElement.matches(SIGN_OUT)) forget((_, key) => key.includes(member));
});
document.addEventListener("outbox:changed", show);
addEventListener("storage", () => document.dispatchEvent(new Event("outbox:changed")));
forget(({ at }) => Date.now() - at > KEPT_MS);
show();
setInterval(flush, FLUSH_MS);
flush();
