"""The SQL query for the list of bank lines."""

from sqlalchemy import or_

from commerce_agent.application.queries.bank_line_queries import BankLineFilter
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.infrastructure.persistence.bank_lines.repository import lines_of, with_links
from commerce_agent.infrastructure.persistence.bank_lines.tables import IS_PRIVATE, bank_lines
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction


class SqlBankLineQueries(SqlQueries):
    """SQL implementation of `BankLineQueries`."""

    async def list(
        self, tenant_id: TenantId, which: BankLineFilter, *, limit: int, cursor: str | None = None
    ) -> Page[BankLine]:
        columns = bank_lines.c
        equal = {
            "account_id": which.account_id,
            "is_explained": which.is_explained,
            "origin": which.origin,
            "whole_amount": which.amount,
            "api_id": which.api_id,
        }
        query = lines_of(tenant_id).filter_by(
            **{name: value for name, value in equal.items() if value is not None}
        )
        if which.is_private is not None:
            query = query.where(IS_PRIVATE if which.is_private else ~IS_PRIVATE)
        if which.is_credit is not None:
            query = query.where(columns.amount > 0 if which.is_credit else columns.amount < 0)
        if which.first_day is not None:
            query = query.where(or_(columns.day >= which.first_day, columns.day.is_(None)))
        if which.last_day is not None:
            query = query.where(columns.day <= which.last_day)

        key = {"paid_at": columns.paid_at.desc(), "id": columns.id.desc()}
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, **key)
            lines = await with_links(tx.connection, tenant_id, page.data)
        return Page(data=tuple(lines), next_cursor=page.next_cursor)
