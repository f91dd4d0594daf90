"""The rule that decides which optional features the console shows to a shop.

A hidden feature still works: the search finds it, and its address opens it.
"""

from collections.abc import Set
from dataclasses import dataclass
from enum import StrEnum


class Feature(StrEnum):
    TEAM = "team"
    """Assignment, "my chats", mentions, breaks, and tickets that repeat other open work."""
    META = "meta"
    """Meta's templates and rates."""
    AI_REPLIES = "ai-replies"
    """The AI's share of the chats, and the staff to whom it hands them over."""
    AI_TESTS = "ai-tests"
    AUDIT_LOG = "audit-log"
    BANK_FEED = "bank-feed"
    BROADCASTS = "broadcasts"
    DROPSHIP = "dropship"
    LABELS = "labels"
    NOTES = "notes"
    PRICE_LISTS = "price-lists"
    PROGRAMS = "programs"
    PROPOSALS = "proposals"
    RETURNS = "returns"
    RETURN_POLICY = "return-policy"
    TICKETS = "tickets"
    VOUCHERS = "vouchers"


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopFacts:
    members: int = 1
    members_with_chats: int = 1
    has_meta_number: bool = False
    has_ai_mode: bool = False
    is_assisted: bool = False
    """The AI answers none of its numbers and contacts."""
    used: frozenset[Feature] = frozenset()
    """The features of which the shop has a record."""


def hidden_features(facts: ShopFacts, with_work: Set[str] = frozenset()) -> frozenset[Feature]:
    """Return the features that the shop neither uses nor has a reason to use.

    ``with_work`` names those that have open work. They are never hidden.
    """
    shares_chats = facts.members_with_chats > 1
    has_reason = {
        Feature.AI_REPLIES: not facts.is_assisted,
        Feature.TEAM: shares_chats,
        Feature.NOTES: shares_chats,
        Feature.TICKETS: shares_chats,
        Feature.AUDIT_LOG: facts.members > 1 or Feature.PROGRAMS in facts.used,
        Feature.META: facts.has_meta_number,
        Feature.PROPOSALS: facts.has_ai_mode,
        Feature.DROPSHIP: Feature.PRICE_LISTS in facts.used,
        Feature.RETURN_POLICY: Feature.RETURNS in facts.used,
    }
    return frozenset(
        each
        for each in Feature
        if not (each in facts.used or each in with_work or has_reason.get(each))
    )
