"""Names of the events that webhook endpoints can subscribe to."""

from typing import Final

from shared.kernel.errors import Detail, Invalid

EVENTS: Final = frozenset(
    f"{subject}.{event}"
    for subject, events in {
        "bank_line": "matched unmatched",
        "broadcast": "moved",
        "channel": "added secret_rotated state_changed updated",
        "conversation": "answer_delayed assigned attention_needed handed_over joined labelled left"
        " merged message_changed message_received moved note_written paused replied returned"
        " assisted follow_up_changed rated send_progressed staff_replied taken_over unlabelled"
        " stayed_silent",
        "customer": "created forgotten opted_in opted_out proof_unmatched updated",
        "job": "cancelled completed created failed retrying",
        "member": "added changed",
        "order": "cancelled confirmed delivered expired hold_extended line_set paid processing"
        " corrected correction_declined correction_requested deal_decided deal_proposed"
        " credit_granted part_paid proof_received proof_rejected refunded reopened rest_overdue"
        " rest_requested repriced resumed returned reversed shipped started tracking_set"
        " restored written_off approval_decided approval_requested payment_questioned",
        "payment": "applied disputed ended received recorded refund_reversed refunded reversed"
        " started",
        "payment_account": "added updated",
        "whatsapp_template": "status_changed",
        "product": "created deleted restored retired updated",
        "proposal": "closed created reopened",
        "return": "moved",
        "send": "cancelled failed sent unknown",
        "shipment": "changed",
        "tenant": "ai_paused ai_resumed created resumed suspended updated",
        "ticket": "answered commented edited moved opened sla_breached sla_warned",
        "variant": "added deleted price_changed stock_low stock_set updated",
        "webhook_endpoint": "stopped",
    }.items()
    for event in events.split()
)
"""A test checks this list against the events defined in the code."""
SUBJECTS: Final = frozenset(name.partition(".")[0] for name in EVENTS)


class UnknownEvent(Invalid):
    code = "unknown_event"
    message = "There is no such event."


def parse_event_filter(names: list[str]) -> list[str]:
    """Validate an event filter: exact names, ``ticket.*`` for one subject, or ``*`` for all.

    Raises:
        UnknownEvent: a name is unknown or the list is empty.
    """
    known = EVENTS | {f"{subject}.*" for subject in SUBJECTS} | {"*"}
    unknown = [name for name in names if name not in known]
    if unknown or not names:
        raise UnknownEvent(
            Detail("no event is called %(name)s", name=repr(unknown[0]))
            if unknown
            else "name an event"
        )
    return sorted(set(names))
