// A short message at the bottom of the page, above any open dialog.

import { t } from "./i18n.js";

const VISIBLE_MS = 5000;
const ACTION_MS = 15000;
const STORAGE_KEY = "next-toast";
let timer;

export function toast(text, { error = false, undo = null, retry = null } = {}) {
  const element = document.getElementById("toast");
  element.togglePopover(false);
  element.classList.toggle("bad", error);
  element.showPopover();
  element.textContent = text;
  if (undo) element.append(actionButton(t("Undo"), () => takeBack(undo)));
  if (retry) element.append(actionButton(t("Try again"), retry));
  clearTimeout(timer);
  timer = setTimeout(() => element.togglePopover(false), undo || retry ? ACTION_MS : VISIBLE_MS);
}

const takeBack = ({ action, values }) =>
  htmx.ajax("POST", action, { source: document.body, swap: "none", values });

function actionButton(label, act) {
  const button = document.createElement("button");
  button.textContent = label;
  button.onclick = () => {
    button.disabled = true;
    act();
  };
  return button;
}

export function toastOnNextPage(text, options = {}) {
  if (text) sessionStorage.setItem(STORAGE_KEY, JSON.stringify([text, options]));
}

const pending = sessionStorage.getItem(STORAGE_KEY);
sessionStorage.removeItem(STORAGE_KEY);
if (pending) toast(...JSON.parse(pending));
