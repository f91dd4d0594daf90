"""Jinja filters for chats: their events, hand-overs, attachments and reply traces."""

import hashlib
import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Final
from urllib.parse import urlencode

from jinja2 import pass_context
from jinja2.runtime import Context

from commerce_agent.application.queries.conversation_queries import (
    ActivityRow,
    ConversationRow,
    MessageRow,
    TurnRow,
)
from commerce_agent.domain.entities.conversations.inbox import CUSTOMER
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.delivery import Location
from gateway.interface.formatting.values import date_and_time, words
from gateway.interface.i18n.translations import N_, _, messages_in
from llm_worker.domain.services.doubts import parse_verdict

_AI_GRACE_PERIOD: Final = timedelta(minutes=1)
_ELAPSED_TIME: Final = re.compile(r"data-since>[^<]*")
_HAND_OVER_REASONS: Final = {
    "customer_asked": N_("the customer asked for a person"),
    "complaint": N_("the customer has a complaint"),
}
_PLATFORM_REASONS: Final = {
    "failed_turns": N_("the AI found no good answer"),
    "too_old": N_("the customer has waited more than two hours"),
    "too_many_replies": N_("many repeated messages, perhaps from a bot"),
    "too_many_turns": N_("this customer has used up their AI answers for the hour"),
    "restored": N_(
        "a backup was restored, so this customer's orders may be missing or out of date"
    ),
    "llm_budget_spent": N_("the AI's budget for today is spent"),
    "llm_cap_reached": N_("this month's limit for the server's AI model is reached"),
    "invalid_draft": N_("no draft passed the check"),
    "unchecked": N_("the checking model gave no verdict"),
    "caps": N_("the AI reached its limit for one reply"),
    "no_answer": N_("the model wrote nothing usable"),
    "refused": N_("the model refused to answer"),
}
"""These say all that the platform's own, English summary would."""
_REFUSALS: Final = {
    "amount": N_("not one of your prices or totals"),
    "offer": N_("a discount that you do not give"),
    "stock": N_("does not agree with your stock"),
    "order": N_("does not agree with the order"),
    "unsourced": N_("your knowledge and settings do not say this"),
    "unchecked": _PLATFORM_REASONS["unchecked"],
    "doubt_role": N_("may be the amount of something else, and no checking model confirmed it"),
    "doubt_product": N_("may be the price of something else, and no checking model confirmed it"),
    "doubt_calculation": N_("may be miscalculated, and no checking model confirmed it"),
    "doubt_offer": N_("may accept the customer's own figure, and no checking model ruled that out"),
    "doubt_policy": N_("may misstate the order's status, and no checking model ruled that out"),
}
_OTHER_REFUSAL: Final = N_("an unknown link or number, or unfit for a chat")
_STATUS_CHANGES: Final = {
    "open": N_("%(actor)s reopened the chat"),
    "pending": N_("%(actor)s put the chat on hold"),
    "snoozed": N_("%(actor)s snoozed the chat until the customer writes"),
    "resolved": N_("%(actor)s resolved the chat"),
}


@pass_context
def describe_activity(context: Context, event: ActivityRow) -> str:
    """Describe an event in a sentence, using the page's member and label ``names``."""
    body = event.body
    names = context["names"]
    actor = body.get("actor", PLATFORM)
    actor_name = {PLATFORM: _("The system"), "ai": "AI"}.get(actor, actor)
    label = names.get(body.get("label_id"), _("(deleted)"))
    match event.name.removeprefix("conversation."):
        case "taken_over":
            return _("%(actor)s took over", actor=actor_name)
        case "paused" if body.get("cause"):
            return _("The AI cannot answer. It takes the chat back as soon as it can")
        case "paused" if body.get("whole_shop"):
            return _("The AI is paused for the whole shop, so it did not answer")
        case "paused":
            return _("Somebody answered on the shop's phone, so the AI waits")
        case "returned" if actor == PLATFORM:
            return _("The AI took the chat back")
        case "returned":
            return _("%(actor)s returned the chat to the AI", actor=actor_name)
        case "handed_over":
            return _("The AI handed the chat over to staff")
        case "moved":
            return _describe_status_change(context, body, actor_name)
        case "assigned":
            return _describe_assignment(body, actor_name, names)
        case "labelled":
            return _("%(actor)s added the label %(label)s", actor=actor_name, label=label)
        case "unlabelled":
            return _("%(actor)s removed the label %(label)s", actor=actor_name, label=label)
    return words(event.name)


def _describe_status_change(context: Context, body: Mapping[str, Any], actor_name: str) -> str:
    if body["actor"] == CUSTOMER:
        return _("Reopened by the customer's message")
    if body["actor"] == PLATFORM and body["before"] == "snoozed":
        return _("The snooze ended")
    if until := body.get("until"):
        time = date_and_time(context, datetime.fromisoformat(until))
        return _("%(actor)s snoozed the chat until %(time)s", actor=actor_name, time=time)
    text = _STATUS_CHANGES[body["after"]]
    return _(text, actor=actor_name)


def _describe_assignment(body: Mapping[str, Any], actor_name: str, names: Mapping[str, str]) -> str:
    assignee = names.get(body["assignee"]) or body["team"]
    if not assignee:
        return _("%(actor)s removed the assignee", actor=actor_name)
    if body["actor"] in (PLATFORM, assignee):
        return _("Assigned to %(name)s", name=assignee)
    return _("%(actor)s assigned the chat to %(name)s", actor=actor_name, name=assignee)


def hand_over_lines(handover: Mapping[str, Any]) -> tuple[str, str]:
    """Return a hand-over's reason in words, and what its summary adds to that."""
    reason = handover["reason"]
    summary = handover["summary"]
    if reason in _PLATFORM_REASONS:
        return _(_PLATFORM_REASONS[reason]), ""
    as_error = next(iter(messages_in(f"error {reason}").values()), words(reason))
    text = _(_HAND_OVER_REASONS[reason]) if reason in _HAND_OVER_REASONS else as_error
    return text, "" if summary == reason else summary.removeprefix(f"{reason}:").strip()


def refusals(body: Mapping[str, Any]) -> list[str]:
    """Say why a journal step's draft was refused. Older steps have only the model's text."""
    claims = ((text, _(_REFUSALS.get(why, _OTHER_REFUSAL))) for why, text in body.get("claims", ()))
    return [f"“{text}”: {why}" if text else why for text, why in claims] or body.get("problems", [])


def cleared_doubts(body: Mapping[str, Any]) -> int:
    """Count the doubts that a journal step of the checking model cleared."""
    verdict = parse_verdict(body.get("text") or "")
    return len(verdict.cleared) if verdict else 0


def turn_ending(turn: TurnRow) -> list[str]:
    """Say why a turn ended in a hand-over or a fallback reply, if it did."""
    if turn.reason is None:
        return []
    reason, summary = hand_over_lines({"reason": turn.reason, "summary": turn.summary or ""})
    if turn.outcome == "handed_over":
        return [_("Handed over: %(reason)s", reason=reason), *filter(None, [summary])]
    return [_("Standard reply: %(reason)s", reason=reason)]


def map_url(place: Location | Mapping[str, Any]) -> str:
    """Return a link that opens a location, or a location message's content, on a map."""
    if isinstance(place, Location):
        place = {"latitude": place.latitude, "longitude": place.longitude}
    query = urlencode({"api": 1, "query": f"{place['latitude']},{place['longitude']}"})
    return f"https://www.google.com/maps/search/?{query}"


def revision(html: str) -> str:
    """Return a short digest of a list item, without the elapsed times that scripts keep current."""
    return hashlib.blake2b(_ELAPSED_TIME.sub("", html).encode(), digest_size=5).hexdigest()


def attachment_details(message: MessageRow) -> Mapping[str, Any] | None:
    """Return a message's attachment details, or ``None`` if it has no attachment.

    They hold ``type``, and ``path`` once the file is stored or ``problem`` if it cannot be.
    """
    if message.by in ("customer", "phone"):
        if "media" not in message.content:
            return None
        return {"type": message.content_type, **message.content.get("file", {})}
    return message.content if {"path", "problem"} & message.content.keys() else None


@pass_context
def waiting(context: Context, row: ConversationRow) -> datetime | None:
    """Return when the customer began waiting for a reply, allowing the AI a grace period."""
    since = row.waiting_since
    if since is None or (row.owner is Owner.AI and context["now"] - since < _AI_GRACE_PERIOD):
        return None
    return since


def attempts(turn: TurnRow) -> int:
    """Count a turn's model calls, including failed ones."""
    return sum(1 + len(call.get("failures", ())) for call in _calls(turn))


def cost(turn: TurnRow) -> int:
    """Sum the cost of a turn's successful model calls, in billionths of a dollar."""
    return sum(call["cost_nanos"] for call in _calls(turn))


def _calls(turn: TurnRow) -> list[Mapping[str, Any]]:
    return [step.body for step in turn.steps if step.kind == "model" and step.body["model"]]


CHAT_FILTERS: Final = {
    "describe_activity": describe_activity,
    "hand_over_lines": hand_over_lines,
    "refusals": refusals,
    "cleared_doubts": cleared_doubts,
    "turn_ending": turn_ending,
    "map_url": map_url,
    "revision": revision,
    "attachment_details": attachment_details,
    "waiting": waiting,
    "attempts": attempts,
    "cost": cost,
}
