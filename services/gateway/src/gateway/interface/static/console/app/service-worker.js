// Shows alerts, and a page of its own when the console cannot be reached. It caches no shop data.

const CACHE = "offline";
const OFFLINE_PAGE = `/console/offline${location.search}`;
const STYLES = ["tokens", "components", "layout"].map(
  (name) => `/static/console/shell/${name}.css`,
);

addEventListener("install", (event) => {
  skipWaiting();
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll([OFFLINE_PAGE, ...STYLES])));
});

addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
  const { request } = event;
  const { pathname } = new URL(request.url);
  const isPage = request.mode === "navigate" && request.method === "GET";
  if (!isPage && !STYLES.includes(pathname)) return;
  event.respondWith(
    fetch(request).catch(() =>
      caches.match(isPage ? OFFLINE_PAGE : pathname, { ignoreVary: true }),
    ),
  );
});

addEventListener("push", (event) => {
  const { title, body, url, tag, lang } = event.data.json();
  const icons = {
    icon: "/static/console/app/icon-192.png",
    badge: "/static/console/app/badge.png",
  };
  event.waitUntil(registration.showNotification(title, { body, tag, lang, data: url, ...icons }));
});

// A page that is open elsewhere is left alone, because it may hold a draft.
async function openPage(path) {
  const windows = await clients.matchAll({ type: "window" });
  const open = windows.find((each) => new URL(each.url).pathname === path);
  return open ? open.focus() : clients.openWindow(path);
}

addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data));
});
