// Times in the shop's zone, because the shop's messages name their deadlines in it.

let timeZone;

export function setTimeZone(zone) {
  timeZone = zone;
}

export function timeOf(at) {
  return at.toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", timeZone });
}

export function dayOf(at, format = { day: "numeric", month: "long", year: "numeric" }) {
  const locale = document.documentElement.lang === "id" ? "id" : "en-GB";
  return at.toLocaleDateString(locale, { ...format, timeZone });
}

export function isToday(at) {
  return dayOf(at) === dayOf(new Date());
}
