"""The random steps of the bank: transfers that the books lack, readings, and staff's decisions.

The product decides which line pays an order by itself. The model checks that each one may.
"""

import random
from datetime import timedelta

import pytest

from commerce_agent.application.queries.bank_line_queries import BankLineFilter
from commerce_agent.application.services.bank_lines.matching.bookings import BankLineBookings
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.bank_lines.queries import SqlBankLineQueries
from tests.support.money.accounts import BANK, BANKS
from tests.support.money.payout_steps import PayoutSteps
from tests.support.money.readings import Sources
from tests.support.money.steps import TRANSFER, NotNow, idr, step

CLOCK_STEP = timedelta(seconds=1)


def booked(stored):
    """Return the ids of the entries that were booked from a stored line."""
    return [link.entry_id for link in stored.links if link.is_booked]


class BankSteps(PayoutSteps):
    def __init__(self, shop, rng, goods):
        super().__init__(shop, rng, goods)
        self.accounts = self.model.accounts
        self.sources = Sources(self.accounts, rng)
        self.reports = []
        self.undone = set()

    async def stored_lines(self, **which):
        queries = SqlBankLineQueries(self.shop.database)
        page = await queries.list(self.tenant, BankLineFilter(**which), limit=200)
        return sorted(page.data, key=lambda line: (line.amount, line.id))

    def transfer(self, amount, text=TRANSFER):
        return self.note(self.accounts.transfer(BANK, amount, text, self.clock()))

    def transfer_for(self, sale):
        line = self.transfer(self.rng.choice(sorted(self.model.awaited(sale))))
        line.sale = sale
        return line

    @step(1)
    async def pass_the_cut_off(self):
        self.accounts.after_cut_off = self.now.date()
        self.transfer(-self.any_of(10_000, 17_000), "BIAYA ADM")
        await self.read(self.sources.statement(BANK, self.now.date() - timedelta(2), self.clock()))

    @step(2)
    async def transfer_without_telling(self):
        """Some customers send the money twice."""
        waiting = [s for s in self.model.sales if (s.state, s.method) == ("confirmed", BANK)]
        waiting = [sale for sale in waiting if self.model.due(sale)]
        line = self.transfer_for(self.pick(waiting) if waiting else await self.place(BANK))
        if self.any_of(False, True):
            self.transfer(line.amount).sale = line.sale

    @step(1)
    async def get_equal_transfers(self):
        amount = self.any_of(50_000, 100_000, -6_500)
        for _ in range(2):
            self.transfer(amount)
            if self.any_of(False, True):
                await self.read_the_bank(BANK)

    @step(2)
    async def be_confirmed_by_the_bank(self):
        """Staff who then record the same money are refused."""
        sale = await self.place(BANK)
        is_timed = self.any_of(True, False)
        if not is_timed:
            await self.read(self.sources.poll(BANK, self.now.date(), self.clock()))
        line = self.transfer_for(sale)
        if not self.accounts.is_unmistakable(line):
            return
        await self.read((self.sources.program if is_timed else self.sources.webhook)(BANK, [line]))
        assert self.model.paid(sale) == line.amount
        with pytest.raises(AlreadyPaid):
            await self.record_transfer(line)

    @step(6)
    async def read_the_bank(self, account=None):
        account = account or self.pick(line.account for line in self.accounts.lines)
        report = self.sources.any_report(account, self.clock())
        if self.rng.random() < 0.2:
            self.reports.append(self.note(report))  # it is delayed
        else:
            await self.read(report)

    @step(3)
    async def repeat_an_old_reading(self):
        if not self.reports:
            raise NotNow
        await self.read(self.rng.choice(self.reports))

    async def read(self, report):
        self.reports.append(self.note(report))
        result = await self.shop.bank.add(self.tenant, report.reading)
        new = {line for line in report.lines if not line.is_reported}
        assert result.added == len(new)
        for line in new:
            line.is_reported = True
        self.count_reading(report, new)

        known = {entry.id for entry in self.model.receipts + self.model.others}
        paid = {key: line for line in result.lines for key in booked(line) if key not in known}
        assert result.paid == len(paid)
        for payment_id in sorted(paid):
            await self.follow_match(paid[payment_id], payment_id)

    def count_reading(self, report, new):
        pairs = list(zip(report.lines, report.reading.lines, strict=True))
        pending = [line for line, given in pairs if not (given.day or given.time)]
        times = [line.time for line in report.lines]
        cases = {
            f"by {report.name}": True,
            "with known lines": len(new) < len(report.lines),
            "out of order": times != sorted(times),
            "with equal transfers": len({e.amount for e in report.lines}) < len(set(report.lines)),
            "with pending lines": pending,
            "with pending lines that are posted by now": any(
                line.posted_on <= self.now.date() for line in pending
            ),
            "with new lines that staff had recorded": any(line.booked for line in new),
        }
        self.cases.update(f"reading {case}" for case, is_so in cases.items() if is_so)

    async def follow_match(self, stored, payment_id):
        """The order must await money that came after it, and that the books did not have."""
        query = "SELECT order_id FROM payments WHERE id = $1"
        order_id = await self.shop.db.fetchval(query, payment_id)
        [sale] = [sale for sale in self.model.sales if sale.id == order_id]
        assert (sale.state, sale.method) == ("confirmed", BANK)
        assert stored.whole_amount in self.model.awaited(sale)
        assert stored.id not in self.undone
        lines = self.accounts.unbooked(BANK, stored.whole_amount)
        lines = [line for line in lines if line.time > sale.placed_at - CLOCK_STEP]
        assert lines, f"no transfer pays {sale}"
        self.receive_transfer(payment_id, sale, lines[0], stored.paid_at)
        self.cases["line that paid an order by itself"] += 1

    def receive_transfer(self, payment_id, sale, line, paid_at):
        receipt = self.note(self.model.receive(payment_id, sale, BANK, line.amount))
        receipt.movement = self.accounts.book(BANK, line.amount, self.day_of(paid_at), line)
        self.model.apply(receipt, sale, line.amount, is_recorded=True)

    async def record_transfer(self, line):
        return await self.manual.record(
            self.tenant,
            line.sale.id,
            method=ManualMethod.BANK_TRANSFER,
            amount=idr(line.amount),
            paid_at=line.time,
            allow_partial=True,
            actor="Dewi",
        )

    @step(2)
    async def record_a_transfer(self):
        """Staff see the customer's proof, before or after the bank has reported her transfer."""

        def is_awaited(line):
            is_open = line.sale and line.sale.state == "confirmed" and not line.booked
            return is_open and self.model.due(line.sale) >= line.amount

        def is_first(line):
            return not any(e.booked for e in self.accounts.lines if e.amount == line.amount)

        line = self.pick(e for e in self.accounts.lines if is_awaited(e) and is_first(e))
        payment = await self.record_transfer(line)
        self.receive_transfer(payment.id, line.sale, line, line.time)
        self.cases[f"transfer recorded {'after' if line.is_reported else 'before'} its line"] += 1

    @step(3)
    async def book_a_line(self):
        """A credit pays an order or is other income, and money that went out is an expense."""
        found = await self.stored_lines(account_id=await self.account_id(BANK), is_explained=False)
        found = [line for line in found if self.accounts.unbooked(BANK, line.whole_amount)]
        if not found:
            raise NotNow
        stored = self.rng.choice(found)
        line = self.note(self.accounts.unbooked(BANK, stored.whole_amount)[0])
        unpaid = [sale for sale in self.model.sales if sale.state == "confirmed"]
        fitting = [sale for sale in unpaid if 0 < line.amount <= self.model.due(sale)]
        if fitting and self.any_of(True, True, False):
            sale = self.pick(fitting)
            stored = await self.shop.bank.pay_orders(
                self.tenant, stored.id, {sale.id: None}, actor="Dewi", allow_partial=True
            )
            self.receive_transfer(*stored.entry_ids, sale, line, stored.paid_at)
        else:
            await self.book_other_money(stored, line)

    async def book_other_money(self, stored, line):
        bookings = BankLineBookings(self.uow, random.Random(1))
        if line.amount > 0:
            await bookings.book_income(self.tenant, stored.id, actor="Dewi")
        else:
            await bookings.book_expense(self.tenant, stored.id, ExpenseCategory.FEES, actor="Dewi")
        [entry_id] = (await self.shop.bank.get(self.tenant, stored.id)).entry_ids
        movement = self.accounts.book(BANK, line.amount, self.day_of(stored.paid_at), line)
        kind = "income" if line.amount > 0 else "expense"
        self.add_other(entry_id, kind, [movement], spent=max(-line.amount, 0), profit=line.amount)

    @step(2)
    async def undo_a_line(self):
        """It reverses what was booked from the line, and leaves what staff recorded apart."""
        receipts = {receipt.id: receipt for receipt in self.model.receipts}
        others = {other.id: other for other in self.model.others}

        def can_undo(stored):
            return all(key in others or receipts[key].can_reverse for key in booked(stored))

        lines = list(filter(can_undo, await self.stored_lines(is_explained=True)))
        if not lines:
            raise NotNow
        [stored] = self.rng.choices(lines, [10 if booked(line) else 1 for line in lines])
        await self.shop.bank.undo(self.tenant, stored.id, actor="Budi")
        self.undone.add(stored.id)
        self.note(stored.whole_amount)
        for line in self.accounts.lines:
            line.needs_staff |= line.amount == stored.whole_amount
        for key in booked(stored):
            if key in others:
                self.take_back_other(others[key])
            else:
                await self.follow_reversal(receipts[key])
        self.cases["undo of a booking" if booked(stored) else "undo of a link"] += 1

    async def read_whole_statements(self):
        for account in BANKS:
            self.log.append("read_whole_statements")
            await self.read(self.sources.statement(account, self.opened_on, self.clock()))
