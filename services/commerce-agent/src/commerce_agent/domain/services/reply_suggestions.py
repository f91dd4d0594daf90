"""Which quick reply staff may be looking for."""

from collections.abc import Iterable, Sequence

from commerce_agent.domain.entities.quick_reply import QuickReply
from commerce_agent.domain.services.search.query_terms import STOP_WORDS, words_of


def suggest_replies(
    replies: Iterable[QuickReply], *, heard: str, typed: str = "", most: int = 5
) -> Sequence[QuickReply]:
    """The best first: what begins as ``typed`` does, then what shares most words with what the
    customer said, then what is used most."""
    wanted = set(words_of(heard)) - STOP_WORDS
    start = typed.strip().lower()

    def rank(reply: QuickReply) -> tuple[int, int, str]:
        draft = reply.draft
        said = set(words_of(f"{draft.shortcut} {draft.category} {draft.content}"))
        return -len(wanted & said), -reply.used, draft.shortcut

    fitting = [reply for reply in replies if reply.draft.shortcut.startswith(start or "/")]
    return sorted(fitting, key=rank)[:most]
