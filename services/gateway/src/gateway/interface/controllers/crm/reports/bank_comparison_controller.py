"""Routes that compare the bank accounts with the books."""

from commerce_agent.application.services.bank_lines.matching.comparisons import (
    BankComparisonService,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from gateway.crm.dependencies import Service
from gateway.interface.controllers.crm.payments.bank_line_controller import BankReader, BankRecorder
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.bank_comparisons import BankComparisonResponse, MissingEntry
from gateway.interface.schemas.common import Cursor, Limit, PageOf

router = tenant_router("/bank-comparisons", tag="payments")

Comparisons = Service[SqlBankComparisonQueries]


@router.get("")
async def list_bank_comparisons(
    tenant: BankReader, queries: Comparisons
) -> PageOf[BankComparisonResponse]:
    """Compare each bank account's balance with the books, and explain the difference."""
    compared = await queries.compare(tenant)
    return PageOf(data=[*map(BankComparisonResponse.of, compared.accounts)], next_cursor=None)


@router.get("/{money_account_id}/missing-entries")
async def list_missing_entries(
    money_account_id: MoneyAccountId,
    tenant: BankReader,
    queries: Comparisons,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[MissingEntry]:
    """List the entries that the bank does not show within the days of its lines, newest first."""
    page = await queries.missing_entries(tenant, money_account_id, limit=limit, cursor=cursor)
    entries = [MissingEntry.model_validate(entry) for entry in page.data]
    return PageOf(data=entries, next_cursor=page.next_cursor)


@router.post("/{money_account_id}/opening-balance", responses=errors(409))
async def take_opening_balance(
    money_account_id: MoneyAccountId,
    tenant: BankRecorder,
    service: Service[BankComparisonService],
    queries: Comparisons,
) -> BankComparisonResponse:
    """Set an account's opening balance from the bank's.

    Also needs the scope `payments:record`.

    Returns 409 `no_bank_balance` if no line of the account came with a balance.
    """
    await service.take_opening_balance(tenant, money_account_id)
    [comparison] = (await queries.compare(tenant, money_account_id)).accounts
    return BankComparisonResponse.of(comparison)
