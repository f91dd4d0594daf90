"""An owner who takes the first button that the console offers, and keeps what a form suggests.

She uses what she knows only where the console asks her what a line is, and to book an expense.
"""

import re

from tests.support.bank.page import PAGE
from tests.support.money.owner.phone import label_of

_NOT_THE_SHOPS = '[hx-post$="/private"]'
_MAX_TAPS_FOR_A_LINE = 20


class Owner:
    def __init__(self, world, phone):
        self.world = world
        self.phone = phone

    async def visit_bank_page(self, *, in_bulk):
        """A story: she explains every line, the private ones one by one or all at once."""
        await self.explain_lines(skips_private=in_bulk)
        page = await self.phone.open(PAGE)
        if page.css_first(".bank-actions"):
            the_rest = page.css_first(f'[hx-get^="{PAGE}/private"]')
            if the_rest:
                await self._save(await self.phone.tap(the_rest))
            await self.explain_lines()
        yield None

    async def explain_lines(self, *, only=None, skips_private=False):
        while rows := await self._open_rows(only, skips_private):
            movement, row = self.world.rng.choice(rows)
            self.world.log(f"sees {label_of(row)[:160]!r}")
            before = self.phone.taps
            await self._explain(movement, row)
            movement.taps += self.phone.taps - before
            assert movement.taps <= _MAX_TAPS_FOR_A_LINE, "the line stays open"

    async def record_transfer(self, movement):
        """Approve each order's proof, or else record the payment, if its page offers that."""
        for order in movement.orders:
            page = await self.phone.open(f"/console/orders/{order['id']}")
            button = page.css_first('[hx-get$="/approve-proof"]')
            if button is None and await self._is_unpaid(order):
                button = page.css_first('[hx-get$="/record-payment"]')
            if button:
                self.world.log(f"opens {order['number']}")
                dialog = await self.phone.tap(button)
                is_filled = dialog.css_first("[name=amount]").attrs.get("value")
                await self._save(
                    dialog, **{} if is_filled else {"amount": order["total"]["amount"]}
                )

    async def record_remittance(self, parcel, amount):
        if await self._is_unpaid(parcel):
            self.world.log(f"records {amount} on {parcel['number']}")
            dialog = await self.phone.open(f"/console/orders/{parcel['id']}/record-payment")
            await self._save(dialog, amount=amount)

    async def record_expense(self, amount):
        self.world.log(f"records an expense of {amount}")
        expense = {"category": "packaging", "method": "bank_transfer", "amount": amount}
        await self.world.must("POST", "/expenses", expense)

    async def _open_rows(self, only, skips_private):
        rows = []
        for row in (await self.phone.open(PAGE)).css(".bank-lines > li:has(.bank-actions)"):
            movement = self._shown_in(row)
            is_plain = row.css_first(f".bank-actions > :first-child{_NOT_THE_SHOPS}")
            is_skipped = skips_private and is_plain and movement.kind == "private"
            if only in (None, movement) and not is_skipped:
                rows.append((movement, row))
        return rows

    async def _explain(self, movement, row):
        if movement.case == "unrecorded":
            dialog = await self.phone.tap(row.css_first('[hx-get$="/expense"]'))
            await self._save(dialog, dialog.css_first("[value=packaging]"))
            return
        dialog = await self.phone.tap(row.css_first(".bank-actions button"))
        while dialog:
            dialog = await self._answer(dialog)

    async def _answer(self, dialog):
        """Act on a dialog about a line, and return the dialog that follows, if any."""
        movement = self._shown_in(dialog)
        offered = dialog.css(".bank-candidate")
        if not offered:
            elsewhere = dialog.css_first("form button.primary[hx-get]")
            return await (self.phone.tap(elsewhere) if elsewhere else self._save(dialog))
        if movement.kind == "private":
            return await self.phone.tap(dialog.css_first(_NOT_THE_SHOPS))
        if movement.kind == "transfer":
            numbers = [order["number"] for order in movement.orders]
            offered = [each for each in offered if all(n in each.text() for n in numbers)]
        assert offered, label_of(dialog)
        button = offered[0].css_first("button")
        if "Record the other" in button.text():
            return await self._finish_payout(movement, dialog, button)
        return await self.phone.tap(button)

    async def _finish_payout(self, movement, dialog, record_the_rest):
        """Say whether a part of this payout is recorded, and tick the parcels of its rest."""
        unpaid = [parcel["id"] for parcel in movement.orders if await self._is_unpaid(parcel)]
        is_new = len(unpaid) == len(movement.orders)
        button = dialog.css_first('[hx-get*="/new?line="]') if is_new else record_the_rest
        await self._save(await self.phone.tap(button), order=unpaid)

    def _shown_in(self, node):
        return self.world.movements[re.search(r"R\d+X", node.text())[0]]

    async def _save(self, dialog, button=None, **entered):
        response = await self.phone.submit(dialog, button, **entered)
        assert response.is_success, response.text

    async def _is_unpaid(self, order):
        return await self.world.store.status(order) in ("confirmed", "expired")
