// The catalogue's forms: prices and stock in a grid, and photos made small before they are sent.

const MAX_SIDE = 1600;
const MODES = { add: "+#", subtract: "−#", add_percent: "+#%", subtract_percent: "−#%" };

// An empty cell shows the value that it will get: its row's, the one for all, or its current one.
function showInherited(form) {
  for (const input of form.querySelectorAll("[data-sheet]")) {
    const { sheet, current } = input.dataset;
    const row = input.closest(".sheet-row");
    let all = form.querySelector(`[data-all=${sheet}]`).value.trim();
    if (all && sheet === "price") all = (MODES[form.elements.mode?.value] ?? "#").replace("#", all);
    const isLeftOut = row.querySelector("[name=product]:not(:checked)");
    const inherited = !isLeftOut && (row.querySelector(`[data-sheet=${sheet}]`).value || all);
    input.placeholder = inherited || current;
    input.classList.toggle("inherits", Boolean(inherited));
  }
}

function showPhoto(input) {
  const image = input.closest(".row-photo")?.querySelector("img");
  if (!image || !input.files.length) return;
  image.src = URL.createObjectURL(input.files[0]);
  image.hidden = false;
}

document.addEventListener("input", ({ target }) => {
  if (target.matches("[data-ticks-all]")) {
    for (const box of target.form.querySelectorAll("[name=product]")) box.checked = target.checked;
  }
  if (target.form) showInherited(target.form);
});

for (const type of ["htmx:after:swap", "region:refreshed"]) {
  document.addEventListener(type, () => {
    document.querySelectorAll("form:has([data-sheet])").forEach(showInherited);
    document.querySelectorAll(".row-photo input").forEach(showPhoto);
  });
}

// The server reads at most 1,000 fields.
document.addEventListener("htmx:config:request", ({ detail: { ctx } }) => {
  for (const input of ctx.request.form?.querySelectorAll("[data-sheet]") ?? []) {
    if (!input.value) ctx.request.body.delete(input.name);
  }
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
  showPhoto(input);
  submit?.removeAttribute("disabled");
  input.form.dispatchEvent(new Event("photos-ready"));
});

// A refresh changes only the value attribute, which a field ignores once somebody has typed in it.
document.addEventListener("region:refreshed", ({ target }) => {
  for (const input of target.querySelectorAll(".variant input:not([data-edited])")) {
    if (input.value !== input.defaultValue) input.value = input.defaultValue;
  }
});
