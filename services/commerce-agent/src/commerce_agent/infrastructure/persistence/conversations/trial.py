"""SQL that tells a shop's test channels and test customers from its real work."""

from typing import Final

from sqlalchemy import Boolean, literal_column

TEST_CHANNELS: Final = "SELECT id FROM channels WHERE tenant_id = :tenant AND is_test"

REACHES_CUSTOMER: Final = literal_column(
    """NOT EXISTS (
        SELECT FROM channels via JOIN customers owner USING (tenant_id)
        WHERE via.tenant_id = conversations.tenant_id AND via.id = conversations.channel_id
          AND owner.id = conversations.customer_id AND via.is_test AND NOT owner.is_from_test_chat)
    """,
    Boolean,
)
"""False for a real customer's chat on a test channel, which she never sees."""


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
               ) IS NOT TRUE"""  # noqa: S608 - constants
