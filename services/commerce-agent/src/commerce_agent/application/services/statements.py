"""Import an uploaded statement as bank lines."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from decimal import Decimal
from typing import BinaryIO, Final
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.sheets import SheetFiles, SheetRow
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.bank_lines.matching.service import (
    BankLineService,
    ReadingResult,
)
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.report import FileReport
from commerce_agent.application.services.imports.statements.accounts import choose_account
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    InOtherAccount,
    OppositeDirection,
)
from commerce_agent.application.services.imports.statements.reader import read_account_number
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind, MoneyAccount
from commerce_agent.domain.services.bank_lines.counting import (
    find_copies,
    find_known,
    find_opposites,
)
from commerce_agent.domain.services.bank_lines.dating import read_lines
from commerce_agent.domain.value_objects.bank_readings import (
    BankReading,
    IncomingLine,
    LineSource,
    bank_zone,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId

MAX_LINES: Final = 10_000
"""A statement is stored in one transaction."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StatementImport:
    """The result of an import or, if ``applied`` is false, the result that it would have."""

    applied: bool
    account: MoneyAccount
    result: ReadingResult
    report: FileReport
    also_in: MoneyAccount | None = None
    """Another account that has some of the same lines, with ``import_anyway``."""
    opposites: int = 0
    """The lines that the account already has with the other sign, with ``import_anyway``."""


@dataclass(frozen=True, slots=True)
class StatementService:
    uow: UnitOfWorkFactory
    tenants: TenantQueries
    files: SheetFiles
    bank_lines: BankLineService

    async def accounts(self, tenant_id: TenantId) -> list[MoneyAccount]:
        """List the accounts that a statement can be of."""
        async with self.uow(tenant_id) as uow:
            accounts = await uow.money_accounts.all()
        return [each for each in accounts if each.kind is AccountKind.BANK and each.number]

    async def import_file(
        self,
        tenant_id: TenantId,
        file: BinaryIO,
        *,
        options: ImportOptions,
        account_number: str = "",
        password: str = "",
        import_anyway: bool = False,
        dry_run: bool = False,
    ) -> StatementImport:
        """Store and match all of a statement's lines, or none.

        Raises:
            BadStatement: a row cannot be read, or the balances do not follow from the lines.
            DirectionRequired: nothing shows whether the lines are money in or out.
            OppositeDirection: the account has some with the other sign, unless ``import_anyway``.
            InOtherAccount: another account has some of the lines, unless ``import_anyway``.
            OtherAccount, AccountRequired: see `choose_account`.
            PasswordRequired, WrongFilePassword: the file is locked.
            UnreadableFile, MissingColumn, BadImportOption: see `SheetFiles.parse`.
        """
        shop = await self.tenants.get(tenant_id)
        zone = bank_zone(shop.currency, shop.timezone)
        async with self.uow(tenant_id) as uow:
            now = await uow.now()
        today = now.astimezone(zone).date()

        accounts = await self.accounts(tenant_id)
        wanted = [read_account_number(account_number)] if account_number else []
        request = ParseRequest(
            ListKind.STATEMENT,
            options,
            shop.currency,
            MAX_LINES,
            today=today,
            password=password,
            account_numbers=wanted or [account.number for account in accounts],
        )
        async with self.files.parse(file, request) as sheet:
            report = sheet.report
            if report.expected > MAX_LINES:
                raise BadStatement(
                    Detail(
                        "This statement has more than %(limit)s lines. Download a shorter period.",
                        limit=MAX_LINES,
                    )
                )
            lines = [_to_line(row, shop.currency, zone) for row in sheet.rows()]

        account = choose_account(
            accounts,
            layout=report.layout,
            number=report.details["account_number"],
            chosen_number=account_number,
        )
        reading = _to_reading(account, lines, report, zone=zone, today=today)
        new, others = await self._compare(tenant_id, reading, account)
        opposites = find_opposites(new, [line for line in others if line.account_id == account.id])
        if opposites and not import_anyway:
            raise OppositeDirection(account_id=str(account.id), count=len(opposites))

        also_in = None
        if not report.details["account_number"]:  # so the caller may have chosen the wrong one
            elsewhere = [line for line in others if line.account_id != account.id]
            copies = find_copies(new, elsewhere)
            if options.directions:  # where the bank gave the signs, an opposite line is a move
                copies += find_opposites(new, elsewhere)
            for other_id, count in Counter(line.account_id for line in copies).most_common(1):
                if not import_anyway:
                    raise InOtherAccount(account_id=str(other_id), count=count)
                async with self.uow(tenant_id) as uow:
                    also_in = await uow.money_accounts.get(MoneyAccountId(other_id))

        return StatementImport(
            applied=not dry_run,
            account=account,
            result=await self.bank_lines.add(tenant_id, reading, dry_run=dry_run),
            report=report,
            also_in=also_in,
            opposites=len(opposites),
        )

    async def _compare(
        self, tenant_id: TenantId, reading: BankReading, account: MoneyAccount
    ) -> tuple[list[BankLine], list[BankLine]]:
        """Return the reading's new lines, and the similar stored lines that it does not repeat."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            lines = read_lines(reading, tenant, account.id, at=await uow.now())
            stored = await uow.bank_lines.alike(lines)

        known = find_known(lines, [line for line in stored if line.account_id == account.id])
        repeated = {line.id for line in known.values()}
        new = [line for line in lines if line.id not in known]
        return new, [line for line in stored if line.id not in repeated]


def _to_line(row: SheetRow, currency: str, zone: ZoneInfo) -> IncomingLine:
    cells = {field: str(cell) for field, cell in row.cells.items()}
    digits = minor_digits(currency)
    moment = None
    if "time" in cells:
        moment = datetime.fromisoformat(f"{cells['date']} {cells['time']}")
        moment = moment.replace(tzinfo=moment.tzinfo or zone)
    return IncomingLine(
        amount=Decimal(cells["amount"]).scaleb(digits),
        text=cells["text"],
        day=date.fromisoformat(cells["date"]) if "date" in cells else None,
        time=moment,
        balance=Decimal(cells["balance"]).scaleb(digits) if "balance" in cells else None,
    )


def _to_reading(
    account: MoneyAccount,
    lines: Sequence[IncomingLine],
    report: FileReport,
    *,
    zone: ZoneInfo,
    today: date,
) -> BankReading:
    """Say for which days the file is complete.

    It does not say when it was downloaded, which can be long before the upload and in the middle
    of its period. Its lines prove only that their last day had begun.
    """
    reading = BankReading(source=LineSource.FILE, lines=lines, account_id=account.id)
    if not report.details["complete_from"]:
        return reading
    first_day = date.fromisoformat(report.details["complete_from"])
    last_day = max((line.day for line in lines if line.day and line.day <= today), default=date.min)
    if last_day < first_day:
        return reading
    until = datetime.combine(last_day, time.min, zone)
    return replace(reading, complete_from=first_day, complete_until=until)
