// Replies and notes that the server has not confirmed. They stay in this browser, and every console
// page sends them, in order. Two tabs may send the same one: its key makes it act once.

import { t } from "./i18n.js";
import { request, serial } from "./requests.js";
import { newKey } from "./sending.js";
import { toast } from "./toast.js";

const STORAGE_KEY = `outbox ${document.body.dataset.member}`;
const RETRY_MS = 5000;
const TIMEOUT_MS = 20_000;
const MAX_AGE_MS = 12 * 3600_000; // the server forgets a key after a day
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

// A refused message stays, with its error, until its chat's composer takes it back.
function refuse({ key }, error) {
  store(outbox().map((each) => (each.key === key ? { ...each, error } : each)));
  if (outbox().some((each) => each.key === key))
    toast(t("A message was not sent: %(reason)s", { reason: error }), { error: true });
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

setInterval(flush, RETRY_MS);
document.addEventListener("live:changed", flush);
addEventListener("storage", () => document.dispatchEvent(new Event("outbox:changed")));
flush();
