// The catalogue's forms: more variants on a new product, and photos made small before they are sent.

const MAX_SIDE = 1600;
let variantCount = 0;

document.addEventListener("click", ({ target }) => {
  target.closest("[data-removes-variant]")?.closest("[data-variant]").remove();
  if (!target.closest("[data-adds-variant]")) return;
  const template = document.getElementById("new-variant");
  const variant = template.content.firstElementChild.cloneNode(true);
  variantCount += 1;
  for (const input of variant.querySelectorAll("input")) input.name += variantCount;
  template.before(variant);
  variant.querySelector("input").focus();
});

// A phone's photo is too large for WhatsApp, and names the place where it was taken.
async function shrink(file) {
  try {
    const image = await createImageBitmap(file);
    const scale = Math.min(1, MAX_SIDE / Math.max(image.width, image.height));
    const canvas = new OffscreenCanvas(
      Math.ceil(image.width * scale),
      Math.ceil(image.height * scale),
    );
    const context = canvas.getContext("2d");
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return new File(
      [await canvas.convertToBlob({ type: "image/jpeg", quality: 0.85 })],
      file.name,
      { type: "image/jpeg" },
    );
  } catch {
    return file; // the server says what is wrong with it
  }
}

document.addEventListener("change", async ({ target: input }) => {
  if (!input.matches("[data-photos]") || !input.files.length) return;
  const submit = input.form.querySelector("[type=submit]");
  submit?.toggleAttribute("disabled", true);
  const small = new DataTransfer();
  for (const file of [...input.files]) small.items.add(await shrink(file));
  input.files = small.files;
  submit?.removeAttribute("disabled");
  input.form.dispatchEvent(new Event("photos-ready"));
});

// A refresh changes only the value attribute, which a field ignores once somebody has typed in it.
document.addEventListener("region:refreshed", ({ target }) => {
  for (const input of target.querySelectorAll(".variant input:not([data-edited])")) {
    if (input.value !== input.defaultValue) input.value = input.defaultValue;
  }
});
