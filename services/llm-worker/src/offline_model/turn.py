"""Entry point of the offline model: the next tool calls, or the final reply."""

from collections.abc import Collection, Sequence

from offline_model.dialogue import Dialogue
from offline_model.policy.lookups import HAND_OVER, hand_over, missing_lookups, wants_person
from offline_model.policy.sale import Sale
from offline_model.policy.tools import Call, MissingCalls, Tools
from offline_model.replies.answer import write_answer, write_hand_over
from offline_model.replies.order_reply import OrderReply
from offline_model.replies.phrases import phrases
from offline_model.replies.reply import Reply


def next_step(dialogue: Dialogue, offered: Collection[str]) -> tuple[Sequence[Call], str]:
    """Return either calls to ``offered`` tools or the reply text. Exactly one is non-empty."""
    if reason := wants_person(dialogue):
        is_done = any(result.name == HAND_OVER for result in dialogue.results)
        if is_done or HAND_OVER not in offered:
            return [], write_hand_over(dialogue)
        return [hand_over(dialogue, reason)], ""
    order = OrderReply(Reply(phrases(dialogue.language)))
    sale = Sale(dialogue, Tools(dialogue.results, offered), order)
    missing: list[Call] = []
    try:
        sale.run()
    except MissingCalls as error:
        missing += error.calls
    missing += [
        call
        for call in missing_lookups(dialogue, sale.taken)
        if call.name in offered and call not in missing
    ]
    return (missing, "") if missing else ([], write_answer(dialogue, order, sale.taken))
