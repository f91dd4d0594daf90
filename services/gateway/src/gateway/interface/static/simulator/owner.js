// The owner's phone: the switch "I answer myself", whose phone is shown, and the chat's cards.

import { t } from "../console/shell/i18n.js";
import { make } from "./people.js";

const $ = (id) => document.getElementById(id);

export class OwnerView {
  constructor(onSwitch, onSide) {
    this.isHeld = false;
    $("i-answer").addEventListener("change", (event) => onSwitch(event.target.checked));
    for (const button of $("sides").children) {
      button.addEventListener("click", () => {
        this.hold(button.value === "owner");
        onSide();
      });
    }
  }

  // Shows the owner's phone, or the customer's.
  hold(isHeld) {
    this.isHeld = isHeld;
    document.body.classList.toggle("owners-phone", isHeld);
    for (const button of $("sides").children) {
      button.setAttribute("aria-pressed", String((button.value === "owner") === isHeld));
    }
  }

  show(view, toRecord) {
    $("i-answer").checked = view.answers;
    $("sides").hidden = $("books").hidden = !view.answers;
    if (!view.answers) this.hold(false);
    const cards = view.cards.map((each) => card(each, toRecord));
    const hint = t("Order as the customer, and agree on the owner's phone. A card appears here.");
    if (view.is_reading || !cards.length) {
      cards.push(make("p", "hint", view.is_reading ? t("The AI is reading.") : hint));
    }
    $("books").replaceChildren(...cards);
  }
}

function card(shown, toRecord) {
  const link = make("a", "book-card");
  link.href = toRecord;
  const head = make("strong");
  const kind = shown.kind === "order" ? t("Order") : t("Payment");
  head.append(make("span", "", `${t("To record")}: ${kind}`), make("span", "", shown.total ?? ""));
  link.append(head, ...shown.lines.map((line) => make("span", "", line)));
  const next = shown.asks ? t("It has a question for you. Open it") : t("Check and record it");
  link.append(make("span", "next", `${next} ›`));
  return link;
}
