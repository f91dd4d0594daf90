"""Ports for bank lines, and for finding the orders and entries that a line may stand for."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.bank_lines.candidates import OpenOrder, PaidByLine
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.services.bank_lines.paying import Claimant
from commerce_agent.domain.services.bank_lines.proposals import CustomersProposal
from commerce_agent.domain.services.bank_lines.qris_settlements import QrisReceipt
from commerce_agent.domain.services.payments.near_amounts import NearRange
from commerce_agent.domain.value_objects.bank_readings import Coverage
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId


class BankLineStore(Protocol):
    """The bank lines of the unit of work's tenant.

    Loading a line locks it. Lock order: orders or the account's reading, lines by id, stock.
    """

    async def get(self, line_id: UUID) -> BankLine:
        """Raises `BankLineNotFound`."""
        ...

    async def get_many(self, line_ids: Collection[UUID]) -> list[BankLine]:
        """Raises `BankLineNotFound`."""
        ...

    def add(self, line: BankLine) -> None: ...

    async def remove(self, lines: Sequence[BankLine]) -> None:
        """Delete locked lines that are stored without links."""
        ...

    async def of_import(self, account_id: UUID, import_id: UUID) -> list[BankLine]:
        """Return copies of the lines that an import reported, without a lock."""
        ...

    async def lock_coverage(self, account_id: UUID) -> Coverage:
        """Make the readings of an account that has had one wait until the commit."""
        ...

    async def save_coverage(self, account_id: UUID, coverage: Coverage) -> None: ...

    async def last_reported(self, account_id: UUID) -> tuple[datetime | None, date | None]:
        """Return the latest `created_at` and `listed_until` of the account's lines and reports."""
        ...

    async def alike(self, lines: Sequence[BankLine]) -> list[BankLine]:
        """Return copies of all accounts' lines with these lines' days and amounts, in or out."""
        ...

    async def start_reading(
        self, account_id: UUID, *, complete_until: datetime | None, at: datetime
    ) -> datetime | None:
        """Record a reading, and return up to when earlier ones were complete.

        Other readings of the account wait until this one commits.
        """
        ...

    async def resembling(
        self, account_id: UUID, lines: Sequence[BankLine], *, first_day: date, last_day: date
    ) -> list[BankLine]:
        """Return the account's lines with these lines' ids, or their amounts within the days."""
        ...

    async def unexplained(
        self, amount: int, *, account_id: UUID | None, first_day: date, last_day: date
    ) -> list[BankLine]:
        """Return one or every account's unexplained lines of an amount, except private ones."""
        ...

    async def find_by_entry(self, entry_id: UUID) -> BankLine | None: ...

    async def awaiting_match(self) -> list[tuple[UUID, int]]:
        """Return the ids and amounts of the lines for the matcher, oldest first, without a lock."""
        ...


class QrisSettlementStore(Protocol):
    """Searches for QRIS settlements and the receipts that they pay out, without locks."""

    async def unexplained(self, *, since: datetime) -> list[UUID]:
        """Return the ids of the QRIS lines that are open to the matcher."""
        ...

    async def receipts(self, *, since: datetime) -> list[QrisReceipt]:
        """Return the QRIS account's receipts that were recorded since then, by time of payment."""
        ...

    async def balance(self, account_id: MoneyAccountId) -> int: ...


class BankMatchStore(Protocol):
    """Searches the orders and the books for bank lines. Test orders are left out."""

    async def claimants(self, amounts: Collection[int]) -> Mapping[int, Sequence[Claimant]]:
        """Return, by amount, the transfer and QRIS orders that await it or lately did."""
        ...

    async def unlinked_entries(
        self, account_id: UUID, *, start: datetime, end: datetime
    ) -> list[RecordedEntry]:
        """Return the account's entries that have no line and are not reversed.

        Transfers that name no account are among them.
        """
        ...

    async def unlinked_receipts(
        self, account_id: UUID, amount: int, *, start: datetime, end: datetime
    ) -> list[RecordedEntry]:
        """Return the receipts of one amount among `unlinked_entries`, found by an index."""
        ...

    async def receipts(self, *, start: datetime, end: datetime) -> list[RecordedEntry]:
        """Return all customers' money, in any account or with a provider, linked or not."""
        ...

    async def receipts_without_order(self, amount: int, *, start: datetime) -> list[Payment]:
        """Read the receipts of an amount that came for no order and are still unused."""
        ...

    async def lock_receipts(self, entries: Sequence[RecordedEntry]) -> list[RecordedEntry]:
        """Keep receipts from being reversed until the commit, and leave out those that are."""
        ...

    async def has_counterpart(self, line: BankLine) -> bool:
        """Check whether a credit's amount left another account of the shop at about its time."""
        ...

    async def open_orders(self, *, start: datetime, end: datetime) -> list[OpenOrder]:
        """Return the unpaid orders placed until ``end``; ended ones only from ``start`` on."""
        ...

    async def open_proposals(self) -> list[CustomersProposal]:
        """Return copies of the open proposals of orders and payments, without a lock."""
        ...

    async def customer_name(self, customer_id: UUID) -> str:
        """Read a customer's name without a lock."""
        ...

    async def customer_names(self, words: Collection[str]) -> list[str]:
        """Return the customers' names that have one of these lower-case words."""
        ...

    async def paid_by_lines(
        self, amounts: Collection[int], *, distance: int, start: datetime
    ) -> list[PaidByLine]:
        """Return the orders that lines of about these amounts have paid since ``start``."""
        ...

    async def linked_texts(self, *, limit: int) -> list[tuple[UUID, str]]:
        """Return the customer and the text of the newest lines that are linked to a receipt."""
        ...

    async def orders_paid_with(
        self, amounts: Collection[int], *, start: datetime
    ) -> set[tuple[int, OrderId]]:
        """Return the amount and order of each such receipt since ``start``, test orders' too."""
        ...

    async def unexplained_amounts(self, *, start: datetime, end: datetime) -> set[int]:
        """Return the amounts of all accounts' unexplained credits."""
        ...

    async def unexplained_credits(self, near: NearRange, *, start: datetime) -> list[BankLine]:
        """Return all accounts' unexplained credits in a range, newest first and without a lock."""
        ...

    async def has_open_credits(self) -> bool: ...

    async def open_credits(self) -> list[BankLine]:
        """Return the lines that Home may ask about, without a lock."""
        ...

    async def read_orders(self, ids: Collection[OrderId]) -> list[Order]:
        """Return copies of the orders that exist, without a lock."""
        ...

    async def read_receipts(self, ids: Collection[UUID]) -> list[Payment]:
        """Return copies of the payments that exist, without a lock."""
        ...
