"""The conditions under which a chat is open work, as SQL text for the inbox and for `kinds`.

``chat`` is the name of the ``conversations`` table in the query, which binds ``:tenant``.
"""

from typing import Final

from commerce_agent.application.ports.conversations.message_store import AUTOMATIC
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.conversations.trial import REACHES_CUSTOMER_SQL
from commerce_agent.infrastructure.persistence.tables import (
    HAS_AGREED_SQL,
)
from shared.channels.attention import Attention
from shared.channels.waiting_sql import HAS_REPLY_TARGET_SQL, HAS_WAITING_DEAL, NEEDS_PERSON_SQL

# ruff: noqa: S608 - the conditions are built from constants

# The mark of a deal only follows the basket, which `has_deal` reads.
AWAITS_REPLY: Final = f"""({NEEDS_PERSON_SQL} AND personal_since IS NULL
    AND (attention IS DISTINCT FROM ARRAY['{Attention.DEAL_WAITING}']
         OR waiting_since IS NOT NULL AND (owner <> 'ai' OR trouble IS NOT NULL)))"""
AWAITS_ANSWER: Final = f"({HAS_REPLY_TARGET_SQL})"
AGREED_ORDER_DUE_AT: Final = "agreed_at + interval '10 minutes'"
IS_SHOP_ASSISTED: Final = f"""(CASE WHEN (
        SELECT bool_and(number.ai_mode IS NOT DISTINCT FROM '{AiMode.ASSIST}') FROM channels number
        WHERE number.tenant_id = :tenant AND number.active
          AND (number.kind <> 'simulator' OR number.ai_mode = '{AiMode.ASSIST}'))
    THEN NOT EXISTS (
        SELECT FROM customers contact WHERE contact.tenant_id = :tenant
          AND contact.ai_mode IN ('{AiMode.ANSWER}', '{AiMode.AFTER_HOURS}'))
    ELSE false END)"""
"""The shop has a number, and the AI answers none of its numbers and contacts."""


def is_stranger(chat: str) -> str:
    """Match an assisted chat that the shop has never answered, and whose contact has no order."""
    return f"""({chat}.is_assisted AND {chat}.staff_wrote_at IS NULL AND {chat}.out_seq = 0
      AND (SELECT count(*) = 0 FROM (
        SELECT FROM messages own
        WHERE own.tenant_id = :tenant AND own.conversation_id = {chat}.id
          AND own.direction = 'out' AND own.content -> '{AUTOMATIC}' IS NULL
        UNION ALL
        SELECT FROM orders placed
        WHERE placed.tenant_id = :tenant AND placed.customer_id = {chat}.customer_id
          AND placed.confirmed_at IS NOT NULL
        LIMIT 1) AS dealings))"""


def has_deal(chat: str) -> str:
    """Match the latest chat of a customer whose basket or order has a waiting deal."""
    return f"""({chat}.status = 'open' AND {chat}.id = ANY (ARRAY(
        SELECT (SELECT id FROM conversations
                WHERE tenant_id = :tenant AND customer_id = basket.customer_id
                  AND {REACHES_CUSTOMER_SQL}
                ORDER BY last_message_at DESC NULLS LAST, id LIMIT 1)
        FROM orders basket WHERE basket.tenant_id = :tenant AND {HAS_WAITING_DEAL})))"""


def has_agreed_order(chat: str) -> str:
    """Match a chat whose customer has agreed to order, while that order is still not placed."""
    return f"""({HAS_AGREED_SQL} AND agreed_at >= coalesce(attended_at, agreed_at)
      AND CASE WHEN is_agreed_in_words THEN (
        SELECT count(*) = 0 FROM orders placed
        WHERE placed.tenant_id = :tenant AND placed.customer_id = {chat}.customer_id
          AND coalesce(placed.confirmed_at, placed.approval_requested_at) >= {chat}.agreed_at
      ) ELSE (
        SELECT count(*) > 0 FROM orders basket
        WHERE basket.tenant_id = :tenant AND basket.customer_id = {chat}.customer_id
          AND basket.approval_requested_at IS NULL AND NOT basket.needs_prepayment
          AND basket.status = 'draft' AND basket.created_at <= {chat}.agreed_at) END)"""


def is_agreed_order_due(chat: str) -> str:
    return f"({has_agreed_order(chat)} AND {AGREED_ORDER_DUE_AT} <= platform_now())"


def needs_person(chat: str) -> str:
    return f"({AWAITS_REPLY} OR {AWAITS_ANSWER} OR {has_deal(chat)} OR {is_agreed_order_due(chat)})"
