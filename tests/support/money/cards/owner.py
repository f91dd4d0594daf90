"""An owner who takes the first button of each card and line, and keeps what a form suggests.

She uses what she knows only for a question with equal answers: "Has it come in?", "Is it the
same?" and "What is this money?". If no answer to the last is true, she leaves the line for later.
She also says which money is for a debt from before her books.
"""

import json
import re
from uuid import UUID

from tests.support.bank.page import PAGE as BANK_PAGE
from tests.support.commerce.own_number.cards import PAGE as CARDS_PAGE
from tests.support.money.owner.phone import label_of

_ACCEPT = '[hx-post$="/accept"]'
_ID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_MAX_ROUNDS = 6


class CardOwner:
    def __init__(self, world, phone):
        self.world = world
        self.ledger = world.ledger
        self.phone = phone
        self.rng = world.rng
        self._answered = set()

    async def look_in(self):
        """A story: she does some of the cards and some of the lines, whichever first."""
        for do_some in self.rng.sample([self._decide_cards, self._explain_lines], 2):
            await do_some(at_most=self.rng.choice((0, 2, 5, 20)))
        yield None

    async def catch_up(self):
        """A story: she goes on until nothing is left that she can do."""
        for _ in range(_MAX_ROUNDS):
            changes = 0
            for do_all in self.rng.sample([self._decide_cards, self._explain_lines], 2):
                changes += await do_all(at_most=50)
            if not changes:
                break
        assert not changes, "the work never ends"
        yield None

    async def enter_cash(self, payment):
        """A story: she enters cash on its customer's page, unless she has booked it by its card."""
        url = f"/console/customers/{payment.customer.id}"
        button = (await self.phone.open(url)).css_first(f'[hx-get="{url}/record-payment"]')
        if button and payment.receipt is None:
            self.world.log(f"enters {payment.amount} of {payment.customer.name}")
            dialog = await self.phone.tap(button)
            if int(dialog.css_first("[name=owed]").attrs["value"]) >= payment.amount:
                await self._save(dialog, amount=payment.amount, method=payment.method)
                await self.world.check(payment)
        yield None

    async def balance_of(self, customer):
        """Return what a customer's page says she owes, less her money that pays no order."""
        page = await self.phone.open(f"/console/customers/{customer.id}")
        text = label_of(page.body).replace(".", "")
        owed = re.search(r"Owed to you ?Rp(\d+)", text)
        held = re.search(r"You hold Rp(\d+)", text)
        return int(owed[1] if owed else 0) - int(held[1] if held else 0)

    async def _decide_cards(self, *, at_most, url=CARDS_PAGE):
        """Decide one card of each chat before the page is drawn again, and return their number."""
        decided = 0
        while decided < at_most:
            page = await self.phone.open(url)
            chats = page.css('section[id^="chat-"]') or [page]
            usable = [chat.css(f"form.proposal:has({_ACCEPT})") for chat in chats]
            cards = [self.rng.choice(of_chat) for of_chat in usable if of_chat]
            if not cards:
                break
            for card in self.rng.sample(cards, min(len(cards), at_most - decided)):
                await self._decide(card)
                decided += 1
        return decided

    async def _decide(self, card):
        self.world.log(f"sees {label_of(card)[:400]!r}")
        first = card.css_first(_ACCEPT)
        with_order = json.loads(first.attrs["hx-vals"]).get("payment")
        card_id = UUID(with_order or _ID.search(card.id)[0])
        payment = self.ledger.cards.get(card_id)
        self._answered.add(payment)

        answer = _true_answer(card, payment, self.ledger)
        if answer is None and payment and payment.is_for_no_order:
            dialog = await self.phone.tap(card.css_first('[hx-get*="old_debt="]'))
            answer = dialog.css_first(_ACCEPT)
        await self.phone.tap(answer or first)
        await self.world.check(payment)

    async def _explain_lines(self, *, at_most):
        """Look at each open line once, and return how many she did something about."""
        changes = 0
        seen = set()
        page = None
        while len(seen) < at_most:
            page = page or await self.phone.open(BANK_PAGE)
            rows = {_reference(row): row for row in page.css(".bank-lines > li:has(.bank-actions)")}
            unseen = [reference for reference in rows if reference not in seen]
            if not unseen:
                break
            reference = self.rng.choice(unseen)
            seen.add(reference)

            payment = self.ledger.lines[reference].payment
            if await self._explain(rows[reference], payment):
                await self.world.check(payment)
                changes += 1
                page = None
        return changes

    async def _explain(self, row, payment):
        self.world.log(f"sees {label_of(row.css_first('.bank-line-summary'))!r}")
        button = row.css_first(".bank-actions > :first-child")
        if (button.attrs.get("hx-get") or "").endswith("/candidates"):
            dialog = await self.phone.tap(button)
            self.world.log(f"is offered {[label_of(c) for c in dialog.css('.bank-candidate')]}")
            button = await self._true_choice(dialog, payment)
            # Its card has booked an equal transfer's money, so no other card will come.
            if button is None and payment in self._answered and payment.receipt is None:
                return await self._find_order(dialog, payment.customer)
        if button is None:
            return False

        if url := button.attrs.get("href"):
            self.world.log(f"follows {label_of(button)!r}")
            return bool(await self._decide_cards(at_most=20, url=url.partition("#")[0]))
        if form := await self.phone.tap(button):
            await self._save(form)
        return True

    async def _true_choice(self, dialog, payment):
        if payment is None:
            return dialog.css_first('[hx-post$="/private"]')
        for candidate in dialog.css(".bank-candidate"):
            button = candidate.css_first("a, button")
            if "Check the other transfer" in button.text():
                if undo := await self._undo_if_wrong(button, payment):
                    return undo
                button = candidate.css_first("button")  # that one was hers too
            if button and self._is_true(candidate, button, payment):
                return button
        return None

    async def _find_order(self, dialog, customer):
        form = await self.phone.tap(dialog.css_first('[hx-get$="/orders"]'))
        hers = [row for row in form.css("#order-choices .choice") if customer.name in row.text()]
        if hers:
            await self._save(form, order=hers[0].css_first("input").attrs["value"])
        return bool(hers)

    def _is_true(self, candidate, button, payment):
        if payment.customer.name not in button.text():
            return False
        if button.tag == "a":
            return payment.receipt is None
        if "is already recorded" in candidate.text():
            _, *ids = _ID.findall(button.attrs["hx-post"])
            return len(ids) == 1 and self.ledger.is_same(payment, UUID(ids[0]))
        return payment.receipt is None and not payment.is_for_no_order

    async def _undo_if_wrong(self, link, payment):
        """Return the other line's Undo, if that line has taken this payment's place."""
        row = (await self.phone.open(link.attrs["href"])).css_first(".bank-lines > li")
        other = self.ledger.lines[_reference(row)].payment
        is_hers = other is not None and other.kind == payment.kind
        return None if is_hers else row.css_first('[hx-post$="/undo"]')

    async def _save(self, dialog, **entered):
        response = await self.phone.submit(dialog, **entered)
        assert response.is_success, response.text


def _true_answer(card, payment, ledger):
    """Return the button that says a card's money never came or is booked, if it asks and is so."""
    if payment is None:
        return next((each for each in card.css("button") if "has not come" in each.text()), None)
    offered = {
        UUID(each.attrs["hx-post"].partition("same_as=")[2]): each
        for each in card.css('[hx-post*="same_as="]')
    }
    same = [button for key, button in offered.items() if ledger.is_same(payment, key)]
    return offered.get(payment.receipt) or next(iter(same), None)


def _reference(row):
    return re.search(r"R\d+X", row.text())[0]
