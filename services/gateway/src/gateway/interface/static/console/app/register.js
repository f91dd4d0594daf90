// Registers the service worker. The result is undefined where the browser does not allow one.

export const registration = navigator.serviceWorker
  ?.register(`/console/service-worker.js?language=${document.documentElement.lang}`)
  .catch(() => undefined);
