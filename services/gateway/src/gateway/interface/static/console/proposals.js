// The one tap records a line as it stands. A choice on its card needs that card's own button,
// so such a choice unticks the line.

document.addEventListener("change", ({ target }) => {
  const line = target.closest(".card-line .proposal")?.closest(".card-line");
  if (line) line.querySelector("[name=line]").checked = false;
});
