// Asks for the password when the server wants a confirmation, and then repeats the action.

let repeated = null;

export async function confirmThenRepeat({ sourceElement, request }) {
  const response = await fetch("/console/account/confirmation", { redirect: "error" });
  if (!response.ok) throw new Error(response.statusText);
  const dialog = document.body.appendChild(document.createElement("dialog"));
  dialog.id = "confirmation";
  dialog.setAttribute("aria-labelledby", "confirmation-title");
  await htmx.swap({
    text: await response.text(),
    target: dialog,
    swap: "innerHTML",
    sourceElement: dialog,
  });
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("htmx:after:request", ({ detail: { ctx } }) => {
    if (ctx.response.status !== 204) return;
    dialog.close();
    repeated = sourceElement;
    if (sourceElement.matches("form")) sourceElement.requestSubmit(request.submitter);
    else sourceElement.click();
  });
  dialog.showModal();
}

// The question before a destructive action was answered the first time.
document.addEventListener(
  "htmx:confirm",
  (event) => {
    if (event.detail.ctx.sourceElement !== repeated) return;
    event.stopPropagation();
    event.preventDefault();
    event.detail.issueRequest();
  },
  { capture: true },
);
document.addEventListener("htmx:before:request", () => {
  repeated = null;
});
