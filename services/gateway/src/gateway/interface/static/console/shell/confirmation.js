// Asks for the password when the server wants a confirmation, and then repeats the action.

// Sends an htmx request again, with its form's current values. Its question was answered already.
export function repeat({ sourceElement: source, sourceEvent: event, request, values }) {
  const swap = source === document.body && { swap: "none" }; // Undo has no element of its own
  htmx.ajax(request.method, request.action, { source, event, values, confirm: null, ...swap });
}

export async function confirmThenRepeat(refused) {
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
    repeat(refused);
  });
  dialog.showModal();
}
