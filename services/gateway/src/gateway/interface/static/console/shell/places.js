// <textarea data-places> offers official regions for the last name in its list.

const choices = Object.assign(document.createElement("div"), { className: "cluster" });

document.addEventListener("input", async ({ target }) => {
  if (!target.matches("[data-places]")) return;
  const { value } = target;
  const typed = value.split(/[,\n]/).at(-1);
  const labels = await fetch(`/console/settings/delivery/places?name=${encodeURIComponent(typed)}`)
    .then((response) => (response.ok ? response.json() : []))
    .catch(() => []); // a typed name works without suggestions
  if (target.value !== value) return;
  const rest = value.slice(0, value.length - typed.length).replace(/[,\s]+$/, "");
  const choice = (label) => {
    const button = document.createElement("button");
    button.addEventListener("click", () => {
      target.value = `${rest}\n${label}\n`.trimStart();
      target.focus();
      choices.replaceChildren();
    });
    return Object.assign(button, { type: "button", className: "button small", textContent: label });
  };
  choices.replaceChildren(...labels.map(choice));
  target.closest("label").after(choices);
});
