"""Ranking of quick replies to suggest to staff."""

from collections.abc import Iterable, Sequence

from commerce_agent.domain.entities.quick_reply import QuickReply
from commerce_agent.domain.services.search.query_terms import STOP_WORDS, words_of


def suggest_replies(
    replies: Iterable[QuickReply], *, customer_text: str, typed: str = "", max_count: int = 5
) -> Sequence[QuickReply]:
    """Return the best quick replies whose shortcut starts with ``typed``.

    They are ranked by words shared with the customer's message (``customer_text``), then by usage.
    """
    message_words = set(words_of(customer_text)) - STOP_WORDS
    start = typed.strip().lower()

    def rank(reply: QuickReply) -> tuple[int, int, str]:
        draft = reply.draft
        reply_words = set(words_of(f"{draft.shortcut} {draft.category} {draft.content}"))
        return -len(message_words & reply_words), -reply.used, draft.shortcut

    matching = [reply for reply in replies if reply.draft.shortcut.startswith(start or "/")]
    return sorted(matching, key=rank)[:max_count]
