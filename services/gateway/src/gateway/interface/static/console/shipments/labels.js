// Fit each label to its paper: long addresses get smaller type, and further items another label.

const MARGIN_PX = 12;

function overflows(label, part) {
  return part.getBoundingClientRect().bottom > label.getBoundingClientRect().bottom - MARGIN_PX;
}

function fit(label) {
  for (const size of ["compact", "tiny"]) {
    if (overflows(label, label.querySelector("li") ?? label.lastElementChild)) {
      label.classList.add(size);
    }
  }
  const parts = [label];
  for (const part of parts) {
    const rest = [...part.querySelectorAll("li")].slice(1).filter((item) => overflows(part, item));
    if (!rest.length) break;
    const next = part.cloneNode(false);
    const list = document.createElement("ul");
    list.append(...rest);
    next.append(part.querySelector(".label-order").cloneNode(true), list);
    part.after(next);
    parts.push(next);
  }
  if (parts.length === 1) return;
  for (const [index, part] of parts.entries()) {
    part.querySelector(".label-part").textContent = `${index + 1}/${parts.length}`;
  }
}

for (const label of document.querySelectorAll(".label")) fit(label);
