// The open chat's messages from the outbox, shown below the thread until it has them itself.

import { outbox } from "../shell/outbox.js";
import { refresh } from "../shell/regions.js";
import { $, chatUrl } from "./page.js";

const pendingRows = () => [...$("pending").children];
export const confirmedRows = () =>
  pendingRows().filter(({ id }) => !outbox().some(({ key }) => key === id));

function show() {
  if (!chatUrl()) return;
  for (const { url, key, mode, text, error } of outbox()) {
    if (error) $(key)?.remove();
    if (error || url !== chatUrl() || $(key)) continue;
    const row = $("pending-row").content.firstElementChild.cloneNode(true);
    Object.assign(row, { id: key, className: `pending-${mode}` });
    row.querySelector(".text").textContent = text;
    $("pending").append(row);
  }
  if (confirmedRows().length) refresh($("talk-head"));
}

for (const type of ["outbox:changed", "chat:opened"]) document.addEventListener(type, show);
