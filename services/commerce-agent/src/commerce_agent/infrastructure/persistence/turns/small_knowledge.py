"""The part of a turn's snapshot that reads a shop's knowledge if all of it fits in the prompt."""

from functools import lru_cache
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.turns.background import PromptPassage
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from shared.kernel.json_codec import decode_json

MAX_PASSAGES: Final = 40
MAX_LENGTH: Final = 6000
"""In characters, of all titles and texts."""

KNOWLEDGE_SQL: Final = f"""
    SELECT CASE WHEN count(*) <= {MAX_PASSAGES}
                 AND coalesce(sum(length(title) + length(text)), 0) <= {MAX_LENGTH}
                THEN CAST(coalesce(json_agg(json_build_array(id, title, text, has_image)
                                            ORDER BY id, position), '[]') AS text) END
    FROM (
        SELECT e.id, e.title, p.text, p.position, e.image IS NOT NULL AS has_image
        FROM knowledge_entries e, LATERAL (
            SELECT text, position FROM knowledge_passages
            WHERE tenant_id = :tenant AND entry_id = e.id OFFSET 0) AS p
        WHERE e.tenant_id = :tenant
        LIMIT {MAX_PASSAGES + 1}) AS listed
"""  # noqa: S608 - constants
"""The passages as JSON text, or null if they are too many. They lack what is struck out."""


@lru_cache(maxsize=256)
def to_knowledge(stored: str | None, private_codes: frozenset[str]) -> tuple[PromptPassage, ...]:
    """Map the result of `KNOWLEDGE_SQL`. A shop's turns share it until an entry changes."""
    return tuple(
        PromptPassage(
            entry_id=UUID(entry_id),
            title=hide_codes(title, private_codes),
            text=hide_codes(text, private_codes),
            has_image=has_image,
        )
        for entry_id, title, text, has_image in decode_json(stored or "[]")
    )
