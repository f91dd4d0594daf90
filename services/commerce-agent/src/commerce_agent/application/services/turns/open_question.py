"""Decides which question a reply leaves open, to store it with the message that asks it."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.conversations.send_store import MessagePart
from commerce_agent.application.ports.turns.shop_agent import Block, Turn
from commerce_agent.domain.services.intents.shop_questions import asks_something_else, asks_to_order


def with_open_question(
    parts: Sequence[MessagePart], blocks: Sequence[Block], turn: Turn
) -> list[MessagePart]:
    """Mark the part that asks a block's question, or only whether to go on with the recap."""
    text = "\n".join(part.body for part in parts)
    asking = [block for block in blocks if block.question and _last_line(block) in text]
    if asking:
        line = max(map(_last_line, asking), key=text.rfind)
        question = next(block.question for block in asking if _last_line(block) == line)
        is_last = len(asking) == 1 and not asks_something_else(text.partition(line)[2])
        position = max((at for at, part in enumerate(parts) if line in part.body), default=0)
    elif turn.asked and asks_to_order(text):
        question = turn.asked.question
        is_last = True
        position = max((at for at, part in enumerate(parts) if asks_to_order(part.body)), default=0)
    else:
        return list(parts)
    marked = replace(parts[position], question=question, is_last_question=is_last)
    return [*parts[:position], marked, *parts[position + 1 :]]


def _last_line(block: Block) -> str:
    """Return the line that asks a block's question. A long block is split before it."""
    return block.text.strip().rpartition("\n")[2]
