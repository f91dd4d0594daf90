// Tracking numbers from a photo of their barcode. A browser without `BarcodeDetector`, such as
// Safari, sends the photo; the others send only what they read.

import { whileBusy } from "../shell/ready.js";

const form = document.getElementById("scan");
const { photo, codes } = form.elements;
let field;

async function detect(file) {
  const found = await new BarcodeDetector().detect(await createImageBitmap(file));
  return found.map((each) => each.rawValue).join("\n");
}

document.addEventListener("click", ({ target }) => {
  const name = target.closest("[data-scans]")?.dataset.scans;
  if (!name) return;
  [field] = document.getElementsByName(name);
  photo.value = "";
  photo.click();
});

document.addEventListener("change", async ({ target }) => {
  if (target.name === "file") document.getElementById("tracking-columns").replaceChildren();
  if (target !== photo || !photo.files.length) return;
  codes.value = await whileBusy(detect(photo.files[0]).catch(() => ""));
  if (codes.value) photo.value = "";
  form.requestSubmit();
});

// On a slow connection the next parcel is scanned before this one's number has arrived.
form.addEventListener("htmx:config:request", ({ detail }) => {
  detail.ctx.scanned = field;
});
form.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
  if (ctx.response.status !== 200) return;
  ctx.scanned.value = JSON.parse(ctx.text).tracking;
  ctx.scanned.dispatchEvent(new Event("input", { bubbles: true }));
});

// A hand scanner ends each number with Enter, which must not ship the rows filled so far.
document.addEventListener("keydown", (event) => {
  const fields = [...document.querySelectorAll(".parcel input:not([type=hidden])")];
  const next = fields.includes(event.target) && fields[fields.indexOf(event.target) + 1];
  if (event.key !== "Enter" || !next) return;
  event.preventDefault();
  next.focus();
});
