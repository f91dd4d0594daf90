// Offers a download to the phone's share sheet. Without one, the link saves the file.

document.addEventListener("click", async (event) => {
  const link = event.target.closest("a[data-share]");
  const type = "application/pdf";
  if (!link || !navigator.canShare?.({ files: [new File([], "a.pdf", { type })] })) return;
  event.preventDefault();
  try {
    const response = await fetch(link.href);
    const [, name] = response.headers.get("content-disposition").match(/filename="(.+)"/);
    await navigator.share({ files: [new File([await response.blob()], name, { type })] });
  } catch (error) {
    // A browser refuses to share if the file took too long. AbortError is the user's own choice.
    if (error.name !== "AbortError") location.assign(link.href);
  }
});
