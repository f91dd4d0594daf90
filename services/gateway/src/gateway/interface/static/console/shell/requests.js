// The requests that scripts make themselves.

import { t } from "./i18n.js";
import { whileBusy } from "./ready.js";
import { isChange, isProblem, keyFor, send } from "./sending.js";
import { upload } from "./uploads.js";

// Returns the response's text. Throws an error whose message is meant for the user.
export async function request(url, options = {}) {
  const { method, body } = options;
  const headers = { "hx-request": "true", "hx-current-url": location.href, ...options.headers };
  if (isChange(url, method)) headers["idempotency-key"] ??= keyFor(method, url, body, body);
  let response, text;
  try {
    const transport = body instanceof File ? upload : fetch;
    response = await whileBusy(send(url, { ...options, headers }, transport));
    text = await whileBusy(response.text());
  } catch {
    throw new Error(t("No connection. Check it and try again."));
  }
  if (response.ok) return text;
  if (response.headers.has("hx-redirect")) location.href = response.headers.get("hx-redirect");
  const message = isProblem(response)
    ? JSON.parse(text).detail
    : t("The server is not answering. Try again in a moment.");
  throw Object.assign(new Error(message), { status: response.status });
}

// Returns a function that runs tasks one after another.
export function serial() {
  let last = Promise.resolve();
  return (task) => (last = last.catch(() => {}).then(task));
}
