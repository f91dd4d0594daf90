// The simulator: one phone, many customers, one shop.

import { t } from "../console/shell/i18n.js";
import { whileBusy } from "../console/shell/ready.js";
import { Api } from "./api.js";
import { askCart } from "./cart.js";
import { ChatView } from "./chat.js";
import { setTimeZone, timeOf } from "./clock.js";
import { askCustomer, askKey, askLocation } from "./dialogs.js";
import { icon, initials, phoneSigns, tone } from "./icons.js";
import { OwnerView } from "./owner.js";
import { PeopleView } from "./people.js";
import { base64, encoded } from "./photo.js";
import { listen } from "./stream.js";

const SUGGESTIONS = {
  id: ["halo, jual apa saja?", "buka jam berapa?", "ongkirnya berapa?", "mau bicara dengan orang"],
  en: [
    "hi, what do you sell?",
    "when are you open?",
    "how much is delivery?",
    "I want to talk to a person",
  ],
};
const OWNERS = {
  ai: { text: "AI", icon: "spark", who: t("The AI answers. A person can take over at any time.") },
  person: {
    text: t("Staff"),
    icon: "person",
    who: t("A person has this conversation. The AI is silent until it is given back."),
  },
  paused: {
    text: t("Paused"),
    icon: "pause",
    who: t("Somebody typed on the shop's phone. The AI waits."),
  },
};
const LOOK_AGAIN = [400, 1200];
const PEOPLE_EVERY = 10000;

const $ = (id) => document.getElementById(id);
const api = new Api();
const chat = new ChatView(api, (choice) => sendText(choice.title, choice.id));
const people = new PeopleView($("people-list"), (customer) => open(customer.address));
// A test channel has no owner's phone.
const ownerView = $("i-answer") && new OwnerView(switchOwner, showPhone);

let shop = null;
let chatPage = "/console/inbox";
let address = "";
let customerName = "";
let stopListening = () => {};
let reading = null;
let readAgain = false;

// What is typed before the chat is open is sent when it is.
const ready = start();
ready.catch((error) => toast(error.message));

async function start() {
  // As on wa.me, ?text= fills in a message that is still to be sent.
  $("text").value ||= new URLSearchParams(location.search).get("text") ?? "";
  decorate();
  const info = await withKey(() => api.info());
  const wanted = document.body.dataset.tenant;
  shop =
    info.tenants.find((each) => each.slug === wanted || each.tenant_id === wanted) ||
    info.tenants[0];
  if (!shop) throw new Error(t("No shop has a simulated number."));
  api.tenant = shop.slug;
  startClock();
  showShop(info.tenants);
  let customers = (await api.customers()).data;
  if (!customers.length) customers = [await api.addCustomer({})];
  const hash = decodeURIComponent(location.hash.slice(1));
  const first = customers.find((each) => each.address === hash) || customers[0];
  people.show(customers, first.address);
  await open(first.address);
  setInterval(refreshPeople, PEOPLE_EVERY);
}

async function withKey(act) {
  try {
    return await act();
  } catch (error) {
    if (error.status !== 401 && error.status !== 403) throw error;
  }
  return askKey(async (key) => {
    api.key = key;
    try {
      return await act();
    } catch (error) {
      api.key = "";
      throw error;
    }
  });
}

async function open(next) {
  stopListening();
  address = next;
  history.replaceState(null, "", `${location.pathname}#${encodeURIComponent(address)}`);
  document.body.classList.remove("browsing");
  chat.clear();
  ownerView?.hold(false);
  $("transfers").replaceChildren();
  await refresh();
  chat.toEnd();
  stopListening = listen(
    api.eventsPath(address),
    () => api.headers(),
    (name, data) => {
      if (name === "typing") chat.setTyping(data.on);
      else refresh();
    },
  );
  refreshPeople();
  if (matchMedia("(pointer: fine)").matches) $("text").focus();
}

// One read at a time; what changes meanwhile is read once more.
async function refresh() {
  if (reading) {
    readAgain = true;
    return reading;
  }
  reading = read();
  try {
    await reading;
  } catch (error) {
    toast(error.message);
  } finally {
    reading = null;
  }
  if (readAgain) {
    readAgain = false;
    await refresh();
  }
}

async function read() {
  const whose = address;
  const found = await api.chat(whose);
  if (whose !== address) return;
  const news = chat.show(found.data);
  showOwner(found.owner);
  showSuggestions();
  linkToConsole(found.conversation_id);
  const fresh = found.data.some((message) => message.status === "unseen");
  if (fresh && document.visibilityState === "visible") await api.see(whose);
  if (news) {
    refreshPeople();
    await showTransfers(whose);
  }
  if (ownerView) await showBooks(whose);
}

// The login page passes on a member who is signed in to this shop already.
function linkToConsole(conversationId) {
  const link = document.querySelector("[data-follows-chat]");
  chatPage = conversationId ? `/console/inbox/${conversationId}` : "/console/inbox";
  if (link) link.href = inConsole(chatPage);
}

function inConsole(then) {
  return `/console/login?${new URLSearchParams({ shop: shop.slug, then })}`;
}

async function showBooks(whose) {
  const view = await api.owner(whose);
  if (whose !== address) return;
  const stay = chat.isAtEnd();
  ownerView.show(view, inConsole(chatPage));
  showPhone();
  if (view.answers) {
    $("suggestions").hidden = true;
    $("who").textContent = t("You answer from the owner's phone. The AI keeps the books.");
  }
  if (stay) chat.toEnd();
  if (view.is_waiting) await api.readNow(whose);
}

async function switchOwner(answers) {
  try {
    await ready;
    await api.setOwner(address, answers);
  } catch (error) {
    toast(error.message);
  }
  await refresh();
}

// Each phone names the other side of the chat.
function showPhone() {
  const name = ownerView.isHeld ? customerName : shop.name;
  $("shop-name").textContent = name;
  $("shop-avatar").textContent = initials(name);
}

async function showTransfers(whose) {
  const awaited = (await api.transfers(whose)).data;
  if (whose !== address) return;
  const stay = chat.isAtEnd();
  $("transfers").replaceChildren(...awaited.map((transfer) => transferButton(whose, transfer)));
  if (stay) chat.toEnd();
}

function transferButton(whose, transfer) {
  const text = t("Send a test transfer of %(amount)s", { amount: transfer.label });
  return chip(text, async () => {
    try {
      await api.transfer(whose, transfer);
      await showTransfers(whose);
    } catch (error) {
      toast(error.message);
    }
  });
}

async function refreshPeople() {
  try {
    const customers = (await api.customers()).data;
    customerName = customers.find((each) => each.address === address)?.name ?? "";
    people.show(customers, address);
  } catch (error) {
    toast(error.message);
  }
}

async function send(message, shown) {
  await ready;
  const isOwners = ownerView?.isHeld && !message.choice_id;
  const pending = shown && !isOwners ? chat.pending(shown) : null;
  try {
    await (isOwners ? api.sendAsOwner(address, message.text) : api.send(address, message));
    await refresh();
    for (const pause of LOOK_AGAIN) setTimeout(refresh, pause);
  } finally {
    if (pending) chat.forget(pending);
  }
}

function sendText(text, choiceId) {
  if (!text.trim()) return;
  send({ text, choice_id: choiceId }, text).catch((error) => {
    toast(error.message);
    if (!$("text").value) $("text").value = text;
    grow();
  });
}

async function sendFile(file, isPhoto) {
  if (!file) return;
  const caption = $("text").value;
  try {
    if (isPhoto) await send({ image: { data: await encoded(file), caption } });
    else await send({ file: { data: await base64(file), name: file.name, caption } });
    $("text").value = "";
    grow();
  } catch (error) {
    toast(error.message);
  }
}

function showShop(shops) {
  $("shop-name").textContent = shop.name;
  $("shop-avatar").textContent = initials(shop.name);
  $("shop-avatar").classList.add(tone(shop.name));
  $("model").textContent = shop.offline ? t("offline demo model") : shop.label;
  $("model").classList.toggle("offline", shop.offline);
  $("notice").textContent = shop.offline
    ? `🤖 ${t("Offline demo model. It knows the catalogue, and simple questions.")}`
    : `🤖 ${t("Answers are written by %(model)s.", { model: shop.model })}`;
  $("notice").hidden = false;
  document.title = `${shop.name} · ${t("WhatsApp simulator")}`;
  $("shop-pick").hidden = shops.length < 2;
  $("shop-select").replaceChildren(
    ...shops.map((each) => new Option(each.name, each.slug, false, each === shop)),
  );
  $("shop-select").addEventListener("change", (event) => {
    location.assign(`/simulator/${encodeURIComponent(event.target.value)}`);
  });
  const catalogue = $("to-catalogue");
  if (catalogue && shop.catalogue_path) {
    catalogue.href = shop.catalogue_path;
    catalogue.hidden = false;
  }
  const tries = SUGGESTIONS[document.documentElement.lang] || SUGGESTIONS.id;
  for (const [box, texts] of [
    [$("tries"), tries],
    [$("suggestions"), tries.slice(0, 2)],
  ]) {
    box.replaceChildren(...texts.map((text) => chip(text, () => sendText(text))));
  }
}

function chip(text, onTap) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "chip";
  button.textContent = text;
  button.addEventListener("click", onTap);
  return button;
}

function showSuggestions() {
  $("suggestions").hidden = !chat.isEmpty;
}

function showOwner(owner) {
  const known = OWNERS[owner || "ai"];
  $("owner").replaceChildren(icon(known.icon), known.text);
  $("owner").className = `owner by-${owner || "ai"}`;
  $("owner").hidden = false;
  $("who").textContent = known.who;
}

function toast(text) {
  $("toast").textContent = text;
  $("toast").hidden = false;
  clearTimeout(toast.ends);
  toast.ends = setTimeout(() => {
    $("toast").hidden = true;
  }, 5000);
}

function grow() {
  const field = $("text");
  field.style.height = "auto";
  field.style.height = `${Math.min(field.scrollHeight, 120)}px`;
  $("send").disabled = !field.value.trim();
}

function menu(on) {
  $("attach-menu").hidden = !on;
  $("attach").setAttribute("aria-expanded", String(on));
}

function startClock() {
  setTimeZone(shop.timezone);
  const tellTime = () => {
    $("clock").textContent = timeOf(new Date());
  };
  tellTime();
  setInterval(tellTime, 10000);
}

function decorate() {
  $("open-people").append(icon("back"));
  $("close-people").append(icon("close"));
  $("attach").append(icon("plus"));
  $("send").append(icon("send"));
  $("status-icons").append(phoneSigns());
  grow();
  $("text").addEventListener("input", grow);
  $("text").addEventListener("keydown", (event) => {
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      $("composer").requestSubmit();
    }
  });
  $("composer").addEventListener("submit", (event) => {
    event.preventDefault();
    const text = $("text").value;
    $("text").value = "";
    grow();
    sendText(text);
  });
  $("attach").addEventListener("click", () => menu($("attach-menu").hidden));
  document.addEventListener("click", (event) => {
    if (!event.target.closest("#attach, #attach-menu")) menu(false);
  });
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") menu(false);
  });
  for (const kind of ["photo", "file"]) {
    $(`pick-${kind}`).addEventListener("click", () => {
      menu(false);
      $(kind).click();
    });
    $(kind).addEventListener("change", async (event) => {
      await whileBusy(sendFile(event.target.files[0], kind === "photo"));
      event.target.value = "";
    });
  }
  $("pick-location").addEventListener("click", () => {
    menu(false);
    askLocation((location) => send({ location }));
  });
  $("pick-cart").addEventListener("click", () => {
    menu(false);
    askCart(api, (cart) => send({ cart }));
  });
  $("new-customer").addEventListener("click", async () => {
    const made = await askCustomer((customer) => api.addCustomer(customer));
    if (made) await open(made.address);
  });
  $("open-people").addEventListener("click", () => document.body.classList.add("browsing"));
  $("close-people").addEventListener("click", () => document.body.classList.remove("browsing"));
  document.addEventListener("visibilitychange", () => {
    if (shop && document.visibilityState === "visible") refresh();
  });
}
