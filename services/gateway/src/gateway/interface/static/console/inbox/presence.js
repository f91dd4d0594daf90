// Tells colleagues that this member is viewing or typing in a chat, and shows them in turn.

import { refresh } from "../shell/regions.js";
import { request } from "../shell/requests.js";
import { $, chatUrl, textField } from "./page.js";

const REPEAT_MS = 20000;
const IDLE_MS = 4000;
let activity;
let idleTimer;

function announce(now) {
  if (!chatUrl() || (document.hidden && now !== "gone")) return;
  activity = now;
  request(`${chatUrl()}/presence/${now}`, { method: "POST", keepalive: true }).catch(() => {});
}

const showColleagues = () => $("presence") && refresh($("presence"));

document.addEventListener("input", ({ target }) => {
  if (target !== textField()) return;
  if (activity !== "typing") announce("typing");
  clearTimeout(idleTimer);
  idleTimer = setTimeout(announce, IDLE_MS, "viewing");
});
document.addEventListener("chat:opened", () => {
  announce("viewing");
  showColleagues();
});
document.addEventListener("chat:closing", () => announce("gone"));
document.addEventListener("visibilitychange", () => announce(document.hidden ? "gone" : "viewing"));
document.addEventListener("live:presence", showColleagues);
setInterval(() => announce(activity), REPEAT_MS);
