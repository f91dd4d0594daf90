"""The history's conversations. Messages and turns are stored as finished, so no worker acts."""

import random
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Table

from ai_platform.demo.history.follow_ups import BASKET_PAUSE, FollowUpPlan
from ai_platform.demo.history.plan import STAFF, Visit
from ai_platform.demo.history.sales import MINUTES_UNTIL
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.label import Label
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.events.label_events import ConversationLabelled
from commerce_agent.domain.services.customer_texts.follow_ups import rating_reply
from commerce_agent.domain.services.intents.rating import Rating
from commerce_agent.domain.services.knowledge.terms import topic_of
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    ConversationStatus,
    Owner,
)
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.follow_ups.tables import follow_ups
from commerce_agent.infrastructure.persistence.helpdesk.tables import conversation_labels
from commerce_agent.infrastructure.persistence.knowledge.tables import knowledge_questions
from commerce_agent.infrastructure.persistence.tables import messages, turn_steps, turns
from commerce_agent.infrastructure.persistence.turns.journal_codec import kind_of, to_json
from shared.kernel.events import DomainEvent
from shared.kernel.ids import new_id
from shared.persistence.tables import sends

_MODEL: Final = "demo-data"
_NANOS_PER_TOKEN: Final = 250
_READ: Final = 3
"""WhatsApp's acknowledgement of a message that was read."""
_REGULAR_FROM_ORDERS: Final = 3
_NOTIFICATIONS: Final = {
    OrderStatus.PAID: "Pembayaran {total} untuk pesanan {number} sudah kami terima. Terima kasih!",
    OrderStatus.EXPIRED: "Pesanan {number} kedaluwarsa karena belum dibayar.",
    OrderStatus.CANCELLED: "Pesanan {number} sudah dibatalkan.",
    OrderStatus.REFUNDED: "Dana {total} untuk pesanan {number} sudah kami kembalikan.",
}
_STATES: Final = {
    OrderStatus.DRAFT: ConversationState.CHECKOUT,
    OrderStatus.CONFIRMED: ConversationState.PAYMENT,
}


class Chats:
    """Plays the visits' scripts on their conversations, and collects the rows and events."""

    def __init__(self, labels: Mapping[str, Label], now: datetime, rng: random.Random) -> None:
        self._labels = labels
        self._now = now
        self._rng = rng
        self._labelled: set[tuple[UUID, str]] = set()
        self._paid_orders: defaultdict[UUID, int] = defaultdict(int)
        self.events: list[DomainEvent] = []
        self._follow_ups = FollowUpPlan()
        self.rows: dict[Table, list[dict[str, Any]]] = {
            table: []
            for table in (
                messages, turns, turn_steps, sends, conversation_labels, knowledge_questions,
                follow_ups,
            )
        }  # fmt: skip

    def play(self, visit: Visit, chat: Conversation) -> None:
        """Add a visit to its customer's conversation."""
        self._chat = chat
        self._at = visit.at
        values = {"name": (visit.customer.name or "").split()[0], **_order_texts(visit.order)}
        script = visit.script[:-2] if visit.outcome is OrderStatus.DRAFT else visit.script
        search: tuple[str, bool] | None = None
        is_recovered = self._follow_ups.is_recovered(visit, self._now)
        self._at -= BASKET_PAUSE * is_recovered
        for position, (kind, text, *more) in enumerate(script):
            if is_recovered and position == len(script) - 2:  # before the yes to the recap
                self._at = visit.at - timedelta(minutes=5)
                self._send_follow_up(visit, FollowUpKind.ABANDONED_BASKET)
                self._at = visit.at
            filled = text.format(**values)
            match kind:
                case "customer":
                    self._receive(filled)
                case "search" | "missed":
                    search = (filled, kind == "search")
                case "ai":
                    self._answer(filled, search)
                    search = None
                case "staff":
                    chat.attend(at=self._wait(60, 900))
                    self._settle("person", self._send("staff", filled))
                case "hand_over":
                    chat.hand_over(HandOver(reason=filled, summary=more[0]), at=self._wait(1, 1))
                case "take_over":
                    chat.take_over(actor=filled, at=self._at)
                case "label":
                    self._label(filled)
                case "question":
                    self._add(
                        knowledge_questions,
                        question=filled,
                        topic=topic_of(filled),
                        asked_at=self._at,
                    )
        if visit.order is not None:
            self._follow_order(visit, visit.order, values)
        if score := self._follow_ups.rating(visit, self._now):
            self._rate(visit, score)
        self._finish()

    def broadcast(self, chat: Conversation, text: str, at: datetime, *, ack: int) -> UUID:
        """Add a broadcast message, which leaves the chat's place in the inbox. Return its id."""
        self._chat = chat
        self._at = at
        self._send("broadcast", text)
        send = self.rows[sends][-1]
        send["ack"] = ack
        send_id: UUID = send["id"]
        return send_id

    def play_on_phone(
        self, chat: Conversation, exchanges: Sequence[tuple[str, str]], *, at: datetime
    ) -> tuple[UUID, ...]:
        """Add a customer's messages, each with a reply from the shop's phone. Return all ids."""
        self._chat = chat
        self._at = at
        ids: list[UUID] = []
        for message, reply in exchanges:
            self._receive(message)
            reply_id = self._type_on_phone(reply)
            self._settle("person", reply_id)
            ids += [self._message["id"], reply_id]
        return tuple(ids)

    def _type_on_phone(self, text: str) -> UUID:
        chat = self._chat
        at = self._wait(30, 60)
        chat.pause(at=at)
        chat.record_activity(at)
        chat.record_staff_message(at)
        message_id: UUID = self._add_message(text, direction="out", sender="me", seq=None)["id"]
        return message_id

    def _receive(self, text: str) -> None:
        chat = self._chat
        at = self._wait(30, 40)
        seq = chat.record_inbound(sent_at=at, now=at)
        self._message = self._add_message(text, direction="in", sender=chat.address, seq=seq)

    def _add_message(
        self, text: str, *, direction: str, sender: str, seq: int | None
    ) -> dict[str, Any]:
        return self._add(
            messages,
            channel_id=self._chat.channel_id,
            direction=direction,
            native_id=new_id().hex.upper(),
            sender=sender,
            seq=seq,
            content_type="text",
            body=text,
            answered_how=None,
            answered_by=None,
            sent_at=self._at,
            received_at=self._at,
        )

    def _answer(self, text: str, search: tuple[str, bool] | None) -> None:
        message = self._message
        started = self._at
        steps: list[JournalStep] = [
            CustomerMessageStep(
                message_id=MessageId(message["id"]), text=message["body"], at=started
            )
        ]
        if search is not None:
            query, is_found = search
            request = ToolRequest(id="demo", name="search_products", args={"query": query})
            found = f'{{"name":"{query}"}}' if is_found else ""
            result = ToolResultStep(
                request=request,
                result=f'{{"products":[{found}]}}',
                outcome=CallOutcome.done_if(is_found),
            )
            steps += [self._response("", request), result]
        steps.append(self._response(text))
        responses = [step for step in steps if isinstance(step, ModelResponseStep)]
        turn_id = new_id()
        ended = self._wait(3, 12)
        reply_id = self._send("ai", text, turn_id)
        self._settle("ai", reply_id)
        self._add(
            turns,
            id=turn_id,
            state="ended",
            outcome="replied",
            reply_id=reply_id,
            model=_MODEL,
            tokens_in=sum(each.tokens_in for each in responses),
            tokens_out=sum(each.tokens_out for each in responses),
            started_at=started,
            ended_at=ended,
        )
        self.rows[turn_steps] += [
            {
                "tenant_id": self._chat.tenant_id,
                "turn_id": turn_id,
                "step": position,
                "kind": kind_of(step),
                "name": step.request.name if isinstance(step, ToolResultStep) else None,
                "result": step.result if isinstance(step, ToolResultStep) else None,
                "body": to_json(step),
                "lease_epoch": self._chat.lease_epoch,
                "created_at": started,
            }
            for position, step in enumerate(steps)
        ]

    def _response(self, text: str, *calls: ToolRequest) -> ModelResponseStep:
        read = self._rng.randint(2200, 3400)
        written = 20 + len(text) // 3
        return ModelResponseStep(
            text=text,
            tool_calls=calls,
            model=_MODEL,
            tokens_in=read,
            tokens_out=written,
            cost_nanos=(read + written) * _NANOS_PER_TOKEN,
        )

    def _send(self, kind: str, text: str, turn_id: UUID | None = None) -> UUID:
        chat = self._chat
        reply_id = new_id()
        if kind != "broadcast":
            chat.record_activity(self._at)
        self._add(
            sends,
            channel_id=chat.channel_id,
            seq=chat.next_send(),
            kind=kind,
            reply_id=reply_id,
            turn_id=turn_id,
            author=STAFF if kind == "staff" else None,
            body=text,
            owner_epoch=chat.owner_epoch,
            state="sent",
            claim_no=1,
            native_id=new_id().hex.upper(),
            ack=_READ,
            **dict.fromkeys(("created_at", "claimed_at", "ended_at"), self._at),
        )
        return reply_id

    def _settle(self, resolution: str, reply_id: UUID | None) -> None:
        if self._message["answered_how"] is None:
            self._message.update(answered_how=resolution, answered_by=reply_id)
        self._chat.settle(oldest_waiting=None)
        self._chat.mark_read()

    def _label(self, name: str) -> None:
        chat = self._chat
        label = self._labels[name]
        if (chat.id, name) in self._labelled:
            return
        self._labelled.add((chat.id, name))
        by: dict[str, Any] = {"label_id": label.id, "applied_by": "ai", "actor": "ai"}
        self._add(conversation_labels, batch_id=new_id(), applied_at=self._at, **by)
        self.events.append(
            ConversationLabelled(
                tenant_id=chat.tenant_id, conversation_id=chat.id, occurred_at=self._at, **by
            )
        )

    def _follow_order(self, visit: Visit, order: Order, values: Mapping[str, str]) -> None:
        was_paid = order.status.is_paid or order.status is OrderStatus.REFUNDED
        for status, notification in _NOTIFICATIONS.items():
            if status is order.status or (status is OrderStatus.PAID and was_paid):
                self._at = visit.at + timedelta(minutes=MINUTES_UNTIL[status])
                self._send("notice", notification.format(**values))
        ended = ConversationState.COMPLETED if was_paid else ConversationState.BROWSING
        self._chat.enter_state(_STATES.get(order.status, ended))
        self._paid_orders[order.customer_id] += was_paid
        if self._paid_orders[order.customer_id] >= _REGULAR_FROM_ORDERS:
            self._label("Langganan")

    def _send_follow_up(self, visit: Visit, kind: FollowUpKind) -> dict[str, Any]:
        row = self._follow_ups.row(visit, kind, sent_at=self._at)
        return self._add(follow_ups, id=self._send("follow_up", row["text"]), **row)

    def _rate(self, visit: Visit, score: int) -> None:
        self._at = visit.at + timedelta(hours=3)
        question = self._send_follow_up(visit, FollowUpKind.ORDER_RATING)
        self._receive(str(score))
        self._settle("nothing_to_answer", None)
        question.update(rating=score, rated_at=self._at)
        self._wait(1, 2)
        self._send("notice", rating_reply("id", is_poor=Rating(score).is_poor))

    def _finish(self) -> None:
        """Return an answered chat to the AI, and resolve it unless it is recent."""
        chat = self._chat
        if chat.waiting_since is not None:
            return
        if chat.owner is not Owner.AI:
            chat.return_to_ai(actor=STAFF, at=self._wait(30, 120))
            chat.enter_state(ConversationState.BROWSING)
        if self._now - self._at > timedelta(days=2):
            chat.move(ConversationStatus.RESOLVED, actor=STAFF, at=self._at + timedelta(hours=1))

    def _wait(self, min_seconds: int, max_seconds: int) -> datetime:
        self._at += timedelta(seconds=self._rng.randint(min_seconds, max_seconds))
        return self._at

    def _add(self, table: Table, **values: Any) -> dict[str, Any]:
        chat = self._chat
        row = {"tenant_id": chat.tenant_id, "id": new_id(), "conversation_id": chat.id} | values
        self.rows[table].append(row)
        return row


def _order_texts(order: Order | None) -> dict[str, str]:
    """Return the values for the placeholders of a sale's script."""
    if order is None or order.delivery is None:
        return {}
    first = order.lines[0]
    total = format_money(order.total, "id")
    address = order.delivery.address
    is_picked_up = order.delivery == PICK_UP
    recap: Sequence[str] = (
        "*Ringkasan pesanan*",
        *(f"{x.quantity} × {x.name}: {format_money(x.amount, 'id')}" for x in order.lines),
        "Diambil di kedai" if is_picked_up else f"Diantar ke {address}",
        f"*Total {total}*",
        "Sudah sesuai, Kak?",
    )
    return {
        "product": first.name,
        "price": format_money(first.unit_price, "id"),
        "items": " sama ".join(f"{line.quantity} {line.name.lower()}" for line in order.lines),
        "how": "ambil sendiri" if is_picked_up else f"kirim ke {address}",
        "recap": "\n".join(recap),
        "placed": f"Pesanan *{order.number}* sudah dibuat. Silakan bayar {total} lewat QRIS atau"
        " transfer ya, Kak.",
        "number": order.number or "",
        "total": total,
    }
