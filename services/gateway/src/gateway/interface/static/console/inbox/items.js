// Loads a list's items, transferring only those that changed.
//
// Each item has a revision. The browser names the revisions that it has, and for each of those the
// server sends `<li>revision</li>` instead of the item.

import { refresh } from "../shell/regions.js";
import { request } from "../shell/requests.js";

const RETRY_MS = 3000;

// Returns the items in order: elements of `known` where unchanged, otherwise new ones.
export async function loadItems(url, known = []) {
  const byRevision = new Map(known.map((item) => [item.dataset.revision, item]));
  const template = document.createElement("template");
  template.innerHTML = await request(url, {
    headers: { "x-known": [...byRevision.keys()].join(" ") },
  });
  return [...template.content.children].map((item) =>
    item.id ? document.adoptNode(item) : byRevision.get(item.textContent),
  );
}

// Runs `update` after each refresh of a region, which brings throttling and catching up with it.
export function afterRefreshOf(id, update) {
  document.addEventListener("region:refreshed", ({ target }) => {
    if (target.id !== id) return;
    update().catch(({ status }) => status < 500 || setTimeout(refresh, RETRY_MS, target));
  });
}
