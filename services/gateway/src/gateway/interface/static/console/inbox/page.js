// What the inbox's scripts share: elements of the page, and requests.

import { t } from "../shell/i18n.js";
import { whileBusy } from "../shell/ready.js";
import { upload } from "../shell/uploads.js";

export const $ = (id) => document.getElementById(id);
export const chatUrl = () => $("conversation")?.dataset.url;
export const textField = () => $("composer")?.elements.text;
export const composerMode = () => $("composer").elements.as.value;

// Closes the side panel that is on top. Returns whether one was open.
export function closePanel() {
  if ($("why")?.firstElementChild) $("why").replaceChildren();
  else if ($("talk").matches(".shows-panel")) $("talk").classList.remove("shows-panel");
  else return false;
  return true;
}

// Returns the response's text. Throws an error whose message is meant for the user.
export async function request(url, options = {}) {
  const token = JSON.parse(document.body.getAttribute("hx-headers:inherited"));
  const headers = {
    ...token,
    "hx-request": "true",
    "hx-current-url": location.href,
    ...options.headers,
  };
  let response, text;
  try {
    const send = options.body instanceof File ? upload : fetch;
    response = await whileBusy(send(url, { ...options, headers }));
    text = await whileBusy(response.text());
  } catch {
    throw new Error(t("No connection. Check it and try again."));
  }
  if (response.ok) return text;
  if (response.headers.has("hx-redirect")) location.href = response.headers.get("hx-redirect");
  const isProblem = response.headers.get("content-type")?.startsWith("application/problem+json");
  const message = isProblem
    ? JSON.parse(text).detail
    : t("The server is not answering. Try again in a moment.");
  throw Object.assign(new Error(message), { status: response.status });
}
