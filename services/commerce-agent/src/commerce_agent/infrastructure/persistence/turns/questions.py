"""The part of a turn's snapshot that reads the open questions."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.turns.sent_questions import PendingRecap, SentQuestion
from commerce_agent.domain.value_objects.ids import OrderId, ReplyId
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.questions import (
    OpenQuestion,
    Question,
)
from shared.persistence.mapping import from_stored

MESSAGE_ORDER_SQL = "least({m}sent_at + interval '999 ms', greatest({m}sent_at, {m}received_at))"
"""The time by which a message is ordered among outbound messages.

WhatsApp timestamps have whole seconds, so the arrival time decides within that second.
"""

_SENT_REPLY: Final = """
    SELECT max(s.ended_at) AS at, max(s.seq) AS seq,
           array_agg(s.native_id) FILTER (WHERE s.media IS NULL) AS text_ids
    FROM sends s
    WHERE s.tenant_id = c.tenant_id AND s.reply_id = {reply} AND s.conversation_id = c.id
    HAVING bool_and(s.state = 'sent')
"""
_FOLLOWED_AT: Final = f"""
    least(
        (SELECT min(CASE s.kind WHEN 'ai' THEN reply.at ELSE s.created_at END) FROM sends s
         WHERE s.tenant_id = c.tenant_id AND s.conversation_id = c.id AND s.seq > reply.seq
           AND s.state NOT IN ('failed', 'cancelled')),
        (SELECT min({MESSAGE_ORDER_SQL.format(m="m.")}) FROM messages m
         WHERE m.tenant_id = c.tenant_id AND m.conversation_id = c.id AND m.direction = 'out'
           AND m.kind = 'message' AND m.received_at > reply.at))
"""  # noqa: S608 - constants
"""The time of the shop's first message after a reply, from the platform or the phone.

An AI reply counts from the earlier reply itself, because it answers something that the customer
wrote in between.
"""
QUESTIONS_SQL: Final = f"""
    SELECT jsonb_agg(jsonb_build_object('question', asking.question, 'native_id', asking.native_id,
                                        'text_ids', reply.text_ids,
                                        'at', reply.at, 'followed_at', {_FOLLOWED_AT})
                     ORDER BY asking.seq)
    FROM (SELECT seq, reply_id, native_id, question FROM sends
          WHERE tenant_id = c.tenant_id AND conversation_id = c.id
          ORDER BY seq DESC LIMIT :limit) AS asking,
         LATERAL ({_SENT_REPLY.format(reply="asking.reply_id")}) AS reply
    WHERE asking.question IS NOT NULL
"""  # noqa: S608 - constants
"""The questions among the latest messages of the conversation ``c``, once their reply is sent."""
PENDING_RECAP_SQL: Final = f"""
    SELECT jsonb_build_object(
        'order', o.id, 'digest', o.shown_digest, 'reply', o.asked_in, 'note', o.note,
        'delivery', o.delivery->>'method', 'address', o.delivery->>'address',
        'payment', o.payment_method, 'at', reply.at, 'shown_at', o.shown_at)
    FROM orders o, LATERAL ({_SENT_REPLY.format(reply="o.asked_in")}) AS reply
    WHERE o.tenant_id = c.tenant_id AND o.customer_id = c.customer_id AND o.status = 'draft'
"""  # noqa: S608 - constants
"""The recap of the customer's basket."""


def to_sent_questions(rows: Sequence[Mapping[str, Any]]) -> tuple[SentQuestion, ...]:
    """Map the result of `QUESTIONS_SQL`."""
    return tuple(map(_sent, rows))


def to_pending_recap(row: Mapping[str, Any], questions: Sequence[SentQuestion]) -> PendingRecap:
    """Map the result of `PENDING_RECAP_SQL`, with every reply that has asked about this recap."""
    question = Question(order_id=OrderId(UUID(row["order"])), recap=Recap(row["digest"]))
    at = datetime.fromisoformat(row["at"])
    recap = PendingRecap(
        question=question,
        at=at,
        native_ids=(),
        superseded_at=at,
        delivery=row["delivery"] or "",
        address=row["address"] or "",
        note=row["note"],
        reply_id=ReplyId(UUID(row["reply"])),
        payment_method=PaymentMethod(row["payment"]) if row["payment"] else None,
        shown_at=datetime.fromisoformat(row["shown_at"]),
    )
    for sent in questions:
        if isinstance(sent.question, Question) and sent.question == question:
            recap = replace(recap, native_ids=(*recap.native_ids, *sent.native_ids))
            if sent.at >= recap.at:
                recap = replace(
                    recap, question=sent.question, at=sent.at, superseded_at=sent.superseded_at
                )
    return recap


def _sent(row: Mapping[str, Any]) -> SentQuestion:
    question = from_stored(OpenQuestion, row["question"])
    at = datetime.fromisoformat(row["at"])
    if not row["question"]["is_last"]:
        return SentQuestion(question=question, at=at, native_ids=(), superseded_at=at)
    followed_at = row["followed_at"] and datetime.fromisoformat(row["followed_at"])
    parts = dict.fromkeys((row["native_id"], *(row["text_ids"] or ())))  # a long recap is split
    native_ids = tuple(filter(None, parts))
    return SentQuestion(question=question, at=at, native_ids=native_ids, superseded_at=followed_at)
