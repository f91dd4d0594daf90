// The shop's event stream, dispatched on the document as live:changed, live:presence and live:draft.
// One tab holds the connection for all, because browsers allow a host only six over HTTP/1.1.

const TYPES = ["changed", "presence", "draft"];
const RECONNECT_MS = 2000;
const OFFLINE_AFTER_MS = 2500;
const tabs = new BroadcastChannel("console-live");
let offlineTimer;
let claim; // aborting it gives up this tab's connection, or its wait for one
let source;

// The banner waits a moment: the server ends each stream after ten minutes.
export function setOnline(online) {
  const update = () => document.getElementById("offline")?.toggleAttribute("hidden", online);
  if (online) {
    offlineTimer = clearTimeout(offlineTimer);
    update();
  } else offlineTimer ??= setTimeout(update, OFFLINE_AFTER_MS);
}

export const isLeadingTab = () => Boolean(source);

function receive({ type, data }) {
  setOnline(type !== "offline");
  document.dispatchEvent(new CustomEvent(`live:${type}`, { detail: data }));
}

function publish(type, data) {
  receive({ type, data });
  tabs.postMessage({ type, data });
}

// A new stream starts with an unnamed "changed", which makes every live region catch up.
function connect(signal) {
  if (signal?.aborted) return;
  source = new EventSource("/console/stream");
  for (const type of TYPES)
    source.addEventListener(type, ({ data }) => publish(type, JSON.parse(data)));
  source.onerror = () => {
    source.close();
    publish("offline");
    setTimeout(connect, RECONNECT_MS, signal);
  };
}

// Safari does not open its print dialog while a request is open, and the stream is one.
export function printPage() {
  if (source && source.readyState !== EventSource.CLOSED) {
    source.close();
    setTimeout(connect, RECONNECT_MS, claim?.signal);
  }
  print();
}

// The visible tab takes the connection, since a phone may suspend the others at any time.
function lead(steal) {
  claim?.abort();
  claim = new AbortController();
  const { signal } = claim;
  const released = new Promise((resolve) => signal.addEventListener("abort", resolve));
  const hold = async () => {
    connect(signal);
    await released;
    source = source?.close();
  };
  const lock = navigator.locks.request("console-live", steal ? { steal } : { signal }, hold);
  lock.catch(() => signal.aborted || lead(false)); // another tab took the connection
}

export function startLive() {
  tabs.onmessage = ({ data }) => receive(data);
  if (!navigator.locks) return connect();
  lead(!document.hidden);
  document.addEventListener("visibilitychange", () => document.hidden || source || lead(true));
  addEventListener("pagehide", () => claim.abort());
  addEventListener("pageshow", ({ persisted }) => persisted && lead(true));
  addEventListener("offline", () => setOnline(false));
  addEventListener("online", () => receive({ type: "changed", data: {} }));
}
