"""Putting blocks that code has made into what a model has written."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from commerce_agent.domain.value_objects.block import Block

_MARK = re.compile(r"[*_~`\"'“”]*\[\[[ \t]*([^\[\]\n]{1,60}?)[ \t]*\]\][*_~`\"'“”.,:;]*")
_GAPS = re.compile(r"[ \t]*\n(?:[ \t]*\n)+[ \t]*")


def latest_blocks(blocks: Iterable[Block]) -> tuple[Block, ...]:
    """Of each name the last, in the order in which they were made; withdrawn ones are gone.

    A block that replaces an owed one is owed too: looking an order up must not hide that it was
    just placed.
    """
    latest: dict[str, Block] = {}
    for block in blocks:
        before = latest.pop(block.name, None)
        was_owed = before is not None and before.is_owed and bool(before.text)
        latest[block.name] = replace(block, is_owed=True) if was_owed else block
    return tuple(block for block in latest.values() if block.text)


def unknown_marks(text: str, blocks: Sequence[Block]) -> tuple[str, ...]:
    """Marks of blocks that no code has made."""
    known = {_same(block.name) for block in blocks}
    names = (match[1] for match in _MARK.finditer(text))
    return tuple(f"[[{name}]]" for name in names if _same(name) not in known)


def without_marks(text: str) -> str:
    """What the model itself says."""
    return _MARK.sub("\n", text).strip()


def without_mark(text: str, block: Block) -> str:
    """Remove one block's mark, so that `place` puts the block at the end."""
    return _MARK.sub(lambda match: "\n" if _same(match[1]) == _same(block.name) else match[0], text)


def insert_blocks(text: str, blocks: Sequence[Block]) -> str:
    """The reply as the customer reads it: every block once, at its mark or else at the end.

    A block that is not owed appears only where the text has its mark; unknown marks vanish.
    """
    waiting = {_same(block.name): block for block in blocks}

    def put(match: re.Match[str]) -> str:
        block = waiting.pop(_same(match[1]), None)
        return f"\n\n{block.text}\n\n" if block else "\n\n"

    parts = [_MARK.sub(put, text)]
    parts += [block.text for block in waiting.values() if block.is_owed]
    return _GAPS.sub("\n\n", "\n\n".join(parts)).strip()


def _same(name: str) -> str:
    return " ".join(name.lower().split())
