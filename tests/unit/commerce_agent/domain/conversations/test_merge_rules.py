"""Every field of a chat and of a customer has a rule for merging, and the merge follows it.

A new field fails here until it has an example below. A field of a small object is named with a
dot, such as ``reading.due_at``.
"""

from dataclasses import dataclass, field, fields, is_dataclass
from datetime import UTC, datetime, timedelta
from operator import attrgetter
from typing import get_args, get_type_hints

import pytest

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.conversation_state import ConversationState, Owner
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus as Status
from commerce_agent.domain.value_objects.customers.contact import ConsentSource, MarketingConsent
from commerce_agent.domain.value_objects.pause_cause import PauseCause as Cause
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.tables import conversations, customers
from shared.channels.attention import Attention
from shared.kernel.ids import new_id

EARLY = datetime(2026, 3, 1, 9, tzinfo=UTC)
LATE = EARLY + timedelta(hours=1)
NOW = EARLY + timedelta(hours=2)
COMPLAINT = HandOver(reason="complaint", summary="Paket rusak")
QUESTION = HandOver(reason="customer_asked", summary="Tanya stok")
CONSENT = MarketingConsent(ConsentSource.CHAT, EARLY)
ANI, BUDI = new_id(), new_id()


@dataclass
class Example:
    """A field's value in the record that stays, in the one that goes, and after the merge."""

    kept: object
    gone: object
    merged: object
    in_kept: dict = field(default_factory=dict)
    in_gone: dict = field(default_factory=dict)


def stronger_wins(weaker, stronger):
    return [Example(weaker, stronger, stronger), Example(stronger, weaker, stronger)]


def filled_if_empty(one, other, empty=None):
    return [Example(empty, other, other), Example(one, other, one)]


def owner_decides(one, other):
    return [
        Example(one, other, other, in_gone={"owner": Owner.PERSON}),
        Example(one, other, one, in_kept={"owner": Owner.PERSON}),
    ]


EARLIEST = stronger_wins(LATE, EARLY) + stronger_wins(None, EARLY)
LATEST = stronger_wins(EARLY, LATE) + stronger_wins(None, EARLY)
EITHER = stronger_wins(False, True)
WITH_STAFF = {"owner": Owner.PERSON}
PAUSED = {"owner": Owner.PAUSED}
ON_PHONE = PAUSED | {"pause_cause": Cause.TYPED_ON_PHONE}
SNOOZED = {"status": Status.SNOOZED}

CHAT_RULES = {
    "address": [Example("1@c.us", "2@lid", "1@c.us")],
    "last_message_at": LATEST,
    "redirected_at": LATEST,
    "objects_until": LATEST,
    "owner": stronger_wins(Owner.AI, Owner.PAUSED) + stronger_wins(Owner.PAUSED, Owner.PERSON),
    "owner_epoch": [Example(2, 3, 9)],
    "pause_cause": [
        *owner_decides(Cause.TAKEN_OVER, Cause.SHOP_PAUSE),
        Example(Cause.ASSISTED, Cause.TYPED_ON_PHONE, Cause.TYPED_ON_PHONE, PAUSED, PAUSED),
    ],
    "pause_detail": owner_decides("one", "other"),
    "owner_since": owner_decides(EARLY, LATE),
    "ai_returns_at": [
        *owner_decides(LATE, EARLY),
        Example(EARLY, LATE, LATE, WITH_STAFF, WITH_STAFF),
        Example(EARLY, None, None, WITH_STAFF, WITH_STAFF),
        Example(EARLY, LATE, LATE, ON_PHONE, ON_PHONE),
        Example(EARLY, LATE, LATE, WITH_STAFF, ON_PHONE),
    ],
    "is_assisted": EITHER,
    "handover": owner_decides(QUESTION, COMPLAINT) + filled_if_empty(QUESTION, COMPLAINT),
    "trouble": [*filled_if_empty("timeout", "busy"), Example(None, "busy", None, PAUSED)],
    "status": [
        *stronger_wins(Status.RESOLVED, Status.OPEN),
        *stronger_wins(Status.RESOLVED, Status.PENDING),
        Example(Status.PENDING, Status.OPEN, Status.PENDING),
        Example(Status.PENDING, Status.OPEN, Status.OPEN, in_gone={"waiting_since": EARLY}),
        Example(Status.PENDING, Status.SNOOZED, Status.SNOOZED, in_gone={"snoozed_until": LATE}),
        Example(Status.OPEN, Status.SNOOZED, Status.SNOOZED, in_gone={"snoozed_until": LATE}),
        Example(Status.OPEN, Status.SNOOZED, Status.SNOOZED),
        Example(Status.OPEN, Status.SNOOZED, Status.OPEN, {"waiting_since": EARLY}),
    ],
    "snoozed_until": [
        Example(None, LATE, LATE, {"status": Status.RESOLVED}, SNOOZED),
        Example(LATE, EARLY, EARLY, SNOOZED, SNOOZED),
        Example(EARLY, LATE, EARLY, SNOOZED, SNOOZED),
    ],
    "priority": stronger_wins(TicketPriority.MEDIUM, TicketPriority.HIGH),
    "assignee": filled_if_empty(ANI, BUDI),
    "team": filled_if_empty("Kasir", "Gudang", empty=""),
    "unread": [Example(1, 2, 3)],
    "waiting_since": EARLIEST,
    "attention": [
        Example(
            frozenset({Attention.UNREADABLE}),
            frozenset({Attention.NOT_ANSWERED}),
            frozenset({Attention.UNREADABLE, Attention.NOT_ANSWERED}),
        )
    ],
    "attended_at": LATEST,
    "staff_wrote_at": LATEST,
    "promised_at": [*EARLIEST, Example(None, EARLY, LATE, {"attended_at": LATE})],
    "inbound_seq": [Example(2, 5, 7)],
    "out_seq": [Example(2, 5, 7)],
    "first_unanswered_at": EARLIEST,
    "state": filled_if_empty(
        ConversationState.BROWSING, ConversationState.SUPPORT, empty=ConversationState.GREETING
    ),
    "failed_turns": stronger_wins(1, 2),
    "incident_since": EARLIEST,
    "reading_due_at": [
        Example(None, EARLY, EARLY),
        Example(LATE, EARLY, EARLY),
        Example(EARLY, None, EARLY),
    ],
    "is_reading_asked": EITHER,
    "failed_readings": stronger_wins(1, 2),
    "backlog_since": EARLIEST,
    "personal_since": EARLIEST,
    "unchecked_since": EARLIEST,
    "reads_ending": [
        *EITHER,
        Example(False, True, False, {"reading_due_at": EARLY}),
        Example(True, False, False, in_gone={"is_reading_asked": True}),
    ],
    "reviewed_at": stronger_wins(LATE, EARLY) + stronger_wins(EARLY, None),
    "earlier_requested_at": [*LATEST, Example(None, EARLY, None, in_gone={"earlier_loaded": True})],
    "earlier_loaded": [
        Example(True, False, False, in_gone={"earlier_requested_at": EARLY}),
        Example(True, False, True),
    ],
    "agreed_at": LATEST,
    "is_agreed_in_words": EITHER,
}
CUSTOMER_RULES = {
    "name": filled_if_empty("Ani", "Bu Ani"),
    "phone": filled_if_empty("+628111", "+628222"),
    "address": filled_if_empty("Jl. Mawar", "Jl. Melati"),
    "language": filled_if_empty(Language.INDONESIAN, Language.ENGLISH),
    "written_language": filled_if_empty(Language.INDONESIAN, Language.ENGLISH),
    "note": [
        Example(None, "b", "b"),
        Example("a", "b", "a\n\nb"),
        Example("a", "a", "a"),
        Example("a", None, "a", in_gone={"address": "Jl. Melati"}),
        Example(
            "a",
            None,
            "a\n\n📍 Jl. Melati",
            in_kept={"address": "Jl. Mawar"},
            in_gone={"address": "Jl. Melati"},
        ),
    ],
    "opted_out": EITHER,
    "blocked": EITHER,
    "is_from_chat": stronger_wins(True, False),
    "is_from_test_chat": stronger_wins(True, False),
    "addresses": [Example(("1@c.us",), ("2@lid",), ("1@c.us", "2@lid"))],
    "marketing_consent": [
        *stronger_wins(None, CONSENT),
        Example(CONSENT, None, None, in_gone={"marketing_withdrawn_at": LATE}),
    ],
    "marketing_withdrawn_at": LATEST,
    "ai_mode": stronger_wins(None, AiMode.ANSWER) + stronger_wins(AiMode.ASSIST, AiMode.PRIVATE),
    "private_since": [Example(None, EARLY, NOW, in_gone={"ai_mode": AiMode.PRIVATE})],
    "private_until": LATEST,
    "stays_readable": EITHER,
}

# These identify the record that stays, or SQL merges them, which the integration tests show.
OWN = {"id", "tenant_id", "version", "created_at"}
CHAT_ELSEWHERE = OWN | {"channel_id", "customer_id", "next_at", "handles", "forget_check_at"}
CHAT_ELSEWHERE |= {"lease_epoch", "lease_owner", "lease_until"}
CUSTOMER_ELSEWHERE = OWN | {"total_orders", "total_spent", "former_addresses", "moved_at"}
CUSTOMER_ELSEWHERE |= {"marketing_consent_source", "marketing_consent_at"}


def field_paths(entity):
    """List the fields of a class, with those of its mutable small objects in their place."""
    types = get_type_hints(entity)
    paths = set()
    for name in (found.name for found in fields(entity) if found.init):
        options = (types[name], *get_args(types[name]))
        parts = [
            kind for kind in options if is_dataclass(kind) and not kind.__dataclass_params__.frozen
        ]
        paths |= {f"{name}.{path}" for part in parts for path in field_paths(part)} or {name}
    return paths


def with_values(record, values):
    for path, value in values.items():
        owner, _, name = path.rpartition(".")
        setattr(attrgetter(owner)(record) if owner else record, name, value)
    return record


def a_chat(values):
    ids = {name: new_id() for name in ("id", "tenant_id", "channel_id", "customer_id")}
    return with_values(Conversation(**ids, address="1@c.us"), values)


def a_customer(values):
    return with_values(Customer(id=new_id(), tenant_id=new_id()), values)


def merge_chats(kept, gone):
    kept.absorb(gone, owner_epoch=9, sends=gone.out_seq, messages=gone.inbound_seq, at=NOW)


@pytest.mark.parametrize(
    ("entity", "table", "rules", "elsewhere"),
    [
        (Conversation, conversations, CHAT_RULES, CHAT_ELSEWHERE),
        (Customer, customers, CUSTOMER_RULES, CUSTOMER_ELSEWHERE),
    ],
    ids=["chat", "customer"],
)
def test_every_field_and_column_has_a_rule(entity, table, rules, elsewhere):
    assert field_paths(entity) - elsewhere == set(rules)
    assert all(rules.values())
    assert set(table.c.keys()) - elsewhere - {path.replace(".", "_") for path in rules} == set()


def test_the_fields_of_a_small_object_need_rules_too():
    @dataclass
    class Reminder:
        due_at: datetime | None = None

    @dataclass
    class Chat:
        reminder: Reminder | None
        handover: HandOver

    assert field_paths(Chat) == {"reminder.due_at", "handover"}


@pytest.mark.parametrize("path", CHAT_RULES)
def test_chats_merge_by_the_rule(path):
    for example in CHAT_RULES[path]:
        kept = a_chat({path: example.kept} | example.in_kept)
        merge_chats(kept, a_chat({path: example.gone} | example.in_gone))

        assert attrgetter(path)(kept) == example.merged, example


@pytest.mark.parametrize("path", CUSTOMER_RULES)
def test_customers_merge_by_the_rule(path):
    for example in CUSTOMER_RULES[path]:
        kept = a_customer({path: example.kept} | example.in_kept)
        gone = a_customer({path: example.gone} | example.in_gone)
        kept.fill_profile_from(gone)
        kept.take_stricter_mode(gone, at=NOW)
        kept.take_addresses_of(gone)

        assert attrgetter(path)(kept) == example.merged, example


@pytest.mark.parametrize("owner", Owner)
def test_a_hand_over_stays_unanswered_although_staff_replied_in_the_other_chat(owner):
    kept = a_chat({"owner": owner, "attended_at": LATE})
    gone = a_chat({})
    gone.hand_over(COMPLAINT, at=EARLY)
    merge_chats(kept, gone)

    assert kept.is_hand_over_unanswered
    assert kept.handover == COMPLAINT
