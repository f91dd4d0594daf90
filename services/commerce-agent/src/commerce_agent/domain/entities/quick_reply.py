"""Quick replies: what staff write every day, behind a shortcut."""

import re
from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.services.text import template_variables as variables
from commerce_agent.domain.value_objects.ids import QuickReplyId
from commerce_agent.domain.value_objects.text import BadText, lines, optional_line, paragraph
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id

_SHORTCUT: Final = re.compile(r"/[a-z0-9][a-z0-9_-]{0,31}")
_CALLED: Final = re.compile(r"(/[a-z0-9][a-z0-9_-]{0,31})(?:\s+(.*))?", re.DOTALL | re.IGNORECASE)


class QuickReplyNotFound(NotFound):
    """There is no such quick reply."""

    code = "quick_reply_not_found"
    message = "There is no such quick reply."


class ShortcutTaken(Conflict):
    """Another quick reply of this shop has this shortcut."""

    code = "shortcut_taken"
    message = "Another quick reply of this shop has this shortcut."


class BadShortcut(Invalid):
    """A shortcut is a slash and 1 to 32 letters, digits, hyphens or underscores: ``/hello``."""

    code = "bad_shortcut"
    message = (
        "A shortcut is a slash and 1 to 32 letters, digits, hyphens or underscores: ``/hello``."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyDraft:
    """What a quick reply holds; checked when it is made. The content may name `variables`.

    Raises:
        BadShortcut, BadText, UnknownVariable, InvalidTemplate: as they say.
    """

    shortcut: str
    content: str
    category: str = ""
    team: str = ""
    """Whose it is; empty: everybody's."""
    image: str = ""
    """Path of a picture that is sent first, as products have them."""

    def __post_init__(self) -> None:
        kept = {
            "shortcut": normalize_shortcut(self.shortcut),
            "content": variables.validate_variables(paragraph(self.content, field="content")),
            "category": optional_line(self.category, field="category", longest=60),
            "team": optional_line(self.team, field="team", longest=80),
            "image": "".join(lines([self.image], field="image", most=1, longest=300))
            if self.image
            else "",
        }
        if not kept["content"]:
            raise BadText("content must not be empty", field="content")
        for name, value in kept.items():
            object.__setattr__(self, name, value)


@dataclass(eq=False, kw_only=True)
class QuickReply(Aggregate):
    id: QuickReplyId
    tenant_id: TenantId
    draft: ReplyDraft
    active: bool = True
    used: int = 0
    """How often it was sent."""
    version: int = 1

    @classmethod
    def create(cls, tenant_id: TenantId, draft: ReplyDraft) -> "QuickReply":
        return cls(id=QuickReplyId(new_id()), tenant_id=tenant_id, draft=draft)


def normalize_shortcut(text: str) -> str:
    """With its slash, in lower case. Raises `BadShortcut`."""
    shortcut = f"/{text.strip().lower().removeprefix('/')}"
    if not _SHORTCUT.fullmatch(shortcut):
        raise BadShortcut
    return shortcut


def split_shortcut(text: str) -> tuple[str, str] | None:
    """The shortcut that a message begins with, and the rest of it."""
    found = _CALLED.fullmatch(text.strip())
    return None if found is None else (found[1].lower(), (found[2] or "").strip())
