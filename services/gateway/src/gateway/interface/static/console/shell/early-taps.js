// On a slow connection a page shows before its scripts run. A button tapped then would do nothing,
// or send its form without the CSRF token, so the tap is repeated once the page is ready.

{
  let tapped;
  const hold = (event) => {
    const button = event.target.closest("button");
    if (!button) return;
    event.preventDefault();
    tapped = button;
  };
  addEventListener("click", hold, true);
  document.addEventListener("DOMContentLoaded", () => {
    removeEventListener("click", hold, true);
    tapped?.click();
  });
}
