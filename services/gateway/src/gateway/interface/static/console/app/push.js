// The alerts page: subscribes this browser to Web Push, and offers to install the app.

import { t } from "../shell/i18n.js";
import { toast } from "../shell/toast.js";
import { registration } from "./register.js";

const card = document.getElementById("push");
const form = document.getElementById("push-form");
const key = Uint8Array.from(atob(card.dataset.key.replaceAll("-", "+").replaceAll("_", "/")), (c) =>
  c.charCodeAt(0),
);

async function currentState() {
  const pushManager = (await registration)?.pushManager;
  // Safari has `standalone` on iOS only, where push works only from the home screen.
  if (!pushManager) return navigator.standalone === false ? "install" : "unsupported";
  if (Notification.permission === "denied") return "blocked";
  const endpoint = (await pushManager.getSubscription())?.endpoint;
  const devices = [...document.querySelectorAll("[data-endpoint]")];
  return devices.some((device) => device.dataset.endpoint === endpoint) ? "on" : "off";
}

async function showState() {
  const state = await currentState();
  for (const each of card.querySelectorAll("[data-state]"))
    each.hidden = each.dataset.state !== state;
}

function deviceName() {
  const find = (names) =>
    Object.entries(names).find(([mark]) => navigator.userAgent.includes(mark))?.[1];
  const browser = find({
    Edg: "Edge",
    Samsung: "Samsung Internet",
    Firefox: "Firefox",
    Chrome: "Chrome",
    Safari: "Safari",
  });
  const system = find({
    Android: "Android",
    iPhone: "iPhone",
    iPad: "iPad",
    Windows: "Windows",
    Mac: "Mac",
    Linux: "Linux",
  });
  return [browser, system].filter(Boolean).join(" · ");
}

async function subscribe() {
  if ((await Notification.requestPermission()) !== "granted") return;
  const { pushManager } = await navigator.serviceWorker.ready;
  // An earlier subscription may be another member's or another shop's.
  await (await pushManager.getSubscription())?.unsubscribe();
  const { endpoint, keys } = (
    await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key })
  ).toJSON();
  for (const [name, value] of Object.entries({ endpoint, ...keys, name: deviceName() })) {
    form.elements.namedItem(name).value = value;
  }
  form.hidden = false; // it holds the place for an error
  form.requestSubmit();
}

document.getElementById("push-on").addEventListener("click", async ({ currentTarget: button }) => {
  button.disabled = true;
  try {
    await subscribe();
  } catch {
    toast(t("This browser could not turn on alerts. They do not work in a private window."), {
      error: true,
    });
  }
  button.disabled = false;
  showState();
});

addEventListener("beforeinstallprompt", (event) => {
  const offer = document.getElementById("install");
  offer.hidden = false;
  offer.onclick = () => {
    offer.hidden = true;
    event.prompt();
  };
});

document.getElementById("devices").addEventListener("region:refreshed", showState);
showState();
