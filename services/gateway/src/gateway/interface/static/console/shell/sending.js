// Every request of the console. A change carries an idempotency key, so it can be sent again.

import { mustSignIn, sessionHeaders, signIn } from "./session.js";

const RETRY_DELAYS_MS = [500, 2000];
// These change nothing, or nothing further when they are repeated.
const KEYLESS = /\/(preview|draft|seen|presence\/\w+|logout)(\?|$)/;
const TEMPORARY = ["form_in_progress", "database_unavailable", "internal_error", "request_timeout"];
const unanswered = new Map();

export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");
export const isChange = (url, method = "GET") => method !== "GET" && !KEYLESS.test(url);
export const isProblem = ({ headers }) =>
  headers.get("content-type")?.startsWith("application/problem+json");

// Returns the key for a change, which stays the same until the server has answered. An edited form
// keeps it too, so that the server can say that the first version was saved.
export function keyFor(url, body, { isForm = false } = {}) {
  const fields = body instanceof File ? [["", body]] : [...(body ?? [])];
  const content = JSON.stringify(fields, (_, each) =>
    each instanceof File ? [each.name, each.size] : each,
  );
  const last = unanswered.get(url);
  if (last?.content === content || (last && isForm && !last.isAnswered)) return last.key;
  unanswered.set(url, { content, key: newKey() });
  return unanswered.get(url).key;
}

// The key lasts while the next page loads, because a second tap then is still the same change.
function release(key, { headers }) {
  for (const [url, last] of unanswered) {
    if (last.key !== key) continue;
    last.isAnswered = true;
    if (!headers.has("hx-redirect") && !headers.has("hx-refresh")) unanswered.delete(url);
  }
}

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
      release(key, response);
      return response;
    }
  }
}
