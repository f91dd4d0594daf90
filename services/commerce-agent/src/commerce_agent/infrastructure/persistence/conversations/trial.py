"""SQL that tells a shop's simulators and test customers from its real work."""

# ruff: noqa: S608 - the conditions are built from constants

from collections.abc import Sequence
from typing import Final

from sqlalchemy import Boolean, literal_column, text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.inbound.alias_rules import first_phone
from shared.kernel.ids import TenantId

TEST_CHANNELS: Final = "SELECT id FROM channels WHERE tenant_id = :tenant AND is_test"
SIMULATORS: Final = "SELECT id FROM channels WHERE tenant_id = :tenant AND kind = 'simulator'"


def _has_chat(customer: str, on_channel: str) -> str:
    return f"""EXISTS (
        SELECT FROM conversations chat
        JOIN channels number ON number.tenant_id = chat.tenant_id AND number.id = chat.channel_id
        WHERE chat.tenant_id = {customer}.tenant_id AND chat.customer_id = {customer}.id
          AND {on_channel})"""


def _has_real_chat(customer: str) -> str:
    return _has_chat(customer, "number.kind <> 'simulator'")


REACHES_CUSTOMER_SQL: Final = f"""NOT EXISTS (
    SELECT FROM channels via JOIN customers owner USING (tenant_id)
    WHERE via.tenant_id = conversations.tenant_id AND via.id = conversations.channel_id
      AND owner.id = conversations.customer_id AND via.kind = 'simulator'
      AND (via.is_test AND NOT owner.is_from_test_chat OR {_has_real_chat("owner")}))"""
"""False for a real customer's chat in the simulator, which she never sees."""
REACHES_CUSTOMER: Final = literal_column(REACHES_CUSTOMER_SQL, Boolean)


def is_real_customer(customer: str) -> str:
    """Build the condition that no simulator may use a row of ``customers``.

    She has a chat on a real number, or staff entered her in a shop that has one and the simulator
    has not sold to her.
    """
    return f"""({_has_real_chat(customer)}
        OR NOT ({customer}.is_from_chat OR {customer}.is_from_test_chat)
           AND NOT {_has_chat(customer, "NOT number.is_test")}
           AND EXISTS (SELECT FROM channels number WHERE number.tenant_id = {customer}.tenant_id
                         AND number.kind <> 'simulator' AND number.deleted_at IS NULL))"""


_NAMES_REAL_CUSTOMER: Final = text(
    f"""
    SELECT EXISTS (
        SELECT FROM customers k
        WHERE k.tenant_id = :tenant AND k.id = ANY (ARRAY(
            SELECT customer_id FROM customer_aliases
            WHERE tenant_id = :tenant AND address = ANY (CAST(:addresses AS text[]))
            UNION ALL
            SELECT id FROM customers WHERE tenant_id = :tenant AND phone = :phone))
          AND {is_real_customer("k")})
    """
)


async def names_real_customer(
    connection: AsyncConnection, tenant_id: TenantId, addresses: Sequence[str]
) -> bool:
    """Check `is_real_customer` for whoever has one of these addresses, or their number."""
    values = {"tenant": tenant_id, "addresses": list(addresses), "phone": first_phone(addresses)}
    return bool(await connection.scalar(_NAMES_REAL_CUSTOMER, values))


def not_test_customer(table: str, column: str = "customer_id") -> str:
    """Build the condition that a row is not of a test customer.

    That is one whom a test channel made, and who has chats on test channels only. It looks up each
    row's customer, because listing the test customers reads all the shop's chats.
    """
    return f"""(SELECT bool_and(via.is_test AND owner.is_from_test_chat) FROM conversations chat
                JOIN channels via ON via.tenant_id = chat.tenant_id AND via.id = chat.channel_id
                JOIN customers owner ON owner.tenant_id = {table}.tenant_id
                                    AND owner.id = {table}.{column}
                WHERE chat.tenant_id = {table}.tenant_id AND chat.customer_id = {table}.{column}
               ) IS NOT TRUE"""
