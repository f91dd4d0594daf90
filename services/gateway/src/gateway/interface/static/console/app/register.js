// Registers the service worker. The result is undefined where the browser does not allow one.

export const registration = navigator.serviceWorker
  ?.register(`/console/service-worker.js?language=${document.documentElement.lang}`)
  .catch(() => undefined);

// Signing out names this browser's device, so that it gets no more alerts.
registration
  ?.then((worker) => worker?.pushManager?.getSubscription())
  .then((subscription) => {
    const values = JSON.stringify({ endpoint: subscription?.endpoint ?? "" });
    for (const button of document.querySelectorAll("[hx-post='/console/logout']"))
      button.setAttribute("hx-vals", values);
  })
  .catch(() => undefined);
