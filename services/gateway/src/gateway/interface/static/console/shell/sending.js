// Every request of the console. A change carries an idempotency key, so it can be sent again.

import { mustSignIn, sessionHeaders, signIn } from "./session.js";

const RETRY_DELAYS_MS = [500, 2000];
// These change nothing, or nothing further when they are repeated.
const KEYLESS = /\/(preview|draft|seen|presence\/\w+|logout)(\?|$)/;
const TEMPORARY = ["form_in_progress", "database_unavailable", "internal_error", "request_timeout"];
const changeOf = new WeakMap();
const responses = new Map();
let latest;

export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");
export const isChange = (url, method = "GET") => method !== "GET" && !KEYLESS.test(url);
export const isProblem = ({ headers }) =>
  headers.get("content-type")?.startsWith("application/problem+json");

// Returns the key for a change. Its `owner`, a form, file or event, keeps the key until the server
// has answered. An edited form does so too, so that the server can say that the first version was
// saved. A new tap repeats only the latest change: after any other, it is a new action.
export function keyFor(method, url, body, owner) {
  const fields = body instanceof File ? [["", body]] : [...(body ?? [])];
  const content = JSON.stringify([method, url, fields], (_, each) =>
    each instanceof File ? [each.name, each.size] : each,
  );
  const isForm = owner instanceof HTMLFormElement;
  const last = changeOf.get(owner) ?? (isForm ? null : latest);
  const headers = responses.get(last?.key);
  // The key lasts while the next page loads, because a second tap then is still the same change.
  const isOpen = !headers || headers.has("hx-redirect") || headers.has("hx-refresh");
  const isSame = last?.content === content ? isOpen : isForm && !headers && last?.url === url;
  latest = isSame ? last : { url, content, key: newKey() };
  if (owner) changeOf.set(owner, latest);
  return latest.key;
}

addEventListener("reset", ({ target }) => changeOf.delete(target));

// Returns the whole response and its problem's code. The response is missing if it was lost.
async function attempt(url, options, transport) {
  try {
    const headers = { ...options.headers, ...sessionHeaders() };
    const response = await transport(url, { ...options, headers });
    const text = await response.clone().text();
    return { response, code: isProblem(response) ? JSON.parse(text).code : null };
  } catch (error) {
    if (options.signal?.aborted) throw error;
    return {};
  }
}

// Works like `fetch`, but renews an ended session, and repeats a change that has no final response.
// It then throws if there still is none.
export async function send(url, options, transport = fetch) {
  const key = options.headers["idempotency-key"];
  const delays = key ? [...RETRY_DELAYS_MS] : [];
  let hasSignedIn = false;
  for (;;) {
    const { response, code } = await attempt(url, options, transport);
    if (response && !hasSignedIn && mustSignIn(response, code, Boolean(key))) {
      await signIn();
      hasSignedIn = true;
    } else if (!response || (key && (code ? TEMPORARY.includes(code) : response.status >= 500))) {
      if (!delays.length || !navigator.onLine) throw new TypeError("There was no response.");
      await sleep(delays.shift());
    } else {
      if (key) responses.set(key, response.headers);
      return response;
    }
  }
}
