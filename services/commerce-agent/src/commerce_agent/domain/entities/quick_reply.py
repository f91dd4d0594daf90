"""Quick replies: canned responses that staff insert with a shortcut."""

import re
from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.services.text import template_variables as variables
from commerce_agent.domain.value_objects.ids import QuickReplyId
from commerce_agent.domain.value_objects.text import BadText, lines, optional_line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.media.shop import may_choose

_SHORTCUT: Final = re.compile(rf"/[a-z0-9][a-z0-9_-]{{0,{limits.SHORTCUT - 2}}}")
_SHORTCUT_IN_TEXT: Final = re.compile(
    rf"""(?<!\S) [^\w\s/\\.~<]*+    # begins a word, perhaps after a bracket, a quote or an emoji
    ({_SHORTCUT.pattern})
    (?! [\w/\\=-] | [.?:@\#][\w/] )  # and does not go on as a path, a file name or a query
    """,
    re.IGNORECASE | re.VERBOSE,
)


class QuickReplyNotFound(NotFound):
    code = "quick_reply_not_found"
    message = "There is no such quick reply."


class ShortcutTaken(Conflict):
    code = "shortcut_taken"
    message = "Another quick reply of this shop has this shortcut."


class BadShortcut(Invalid):
    code = "bad_shortcut"
    message = (
        "A shortcut must be a slash and 1 to 32 letters, digits, hyphens or underscores, "
        "such as /hello."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyDraft:
    """The validated fields of a quick reply. The content may use template variables.

    Raises:
        BadShortcut, BadText, UnknownVariable, InvalidTemplate: a field is invalid.
    """

    shortcut: str
    content: str
    category: str = ""
    team: str = ""
    """The team that may use it; empty for all staff."""
    image: str = ""
    """Media store path of an image that is sent before the text."""

    def __post_init__(self) -> None:
        cleaned = {
            "shortcut": normalize_shortcut(self.shortcut),
            "content": variables.validate_variables(paragraph(self.content, field="content")),
            "category": optional_line(
                self.category, field="category", max_length=limits.QUICK_REPLY_CATEGORY
            ),
            "team": optional_line(self.team, field="team", max_length=limits.TEAM),
            "image": "".join(
                lines([self.image], field="image", max_count=1, max_length=limits.IMAGE_PATH)
            )
            if self.image
            else "",
        }
        if not cleaned["content"]:
            raise BadText("content must not be empty", field="content")
        for name, value in cleaned.items():
            object.__setattr__(self, name, value)


class QuickReply(Aggregate):
    id: QuickReplyId
    tenant_id: TenantId
    draft: ReplyDraft
    active: bool = True
    used: int = 0
    """Number of times it was sent."""
    version: int = 1

    @classmethod
    def create(cls, tenant_id: TenantId, draft: ReplyDraft) -> QuickReply:
        """Raises `BadText` for an image that the shop may not use."""
        _check_image(tenant_id, draft.image)
        return cls(id=QuickReplyId(new_id()), tenant_id=tenant_id, draft=draft)

    def revise(self, draft: ReplyDraft) -> None:
        """Replace the fields. Raises `BadText` for a new image that the shop may not use."""
        if draft.image != self.draft.image:
            _check_image(self.tenant_id, draft.image)
        self.draft = draft

    def switch(self, *, on: bool) -> None:
        self.active = on


def _check_image(tenant_id: TenantId, path: str) -> None:
    if path and not may_choose(tenant_id, path):
        raise BadText("an image must be one that this shop has uploaded", field="image")


def normalize_shortcut(text: str) -> str:
    """Lower-case a shortcut and add the leading slash. Raises `BadShortcut`."""
    shortcut = f"/{text.strip().lower().removeprefix('/')}"
    if not _SHORTCUT.fullmatch(shortcut):
        raise BadShortcut
    return shortcut


def find_shortcuts(text: str) -> list[tuple[str, slice]]:
    """List the words of a message that have the form of a shortcut, each with its place."""
    return [(match[1].lower(), slice(*match.span(1))) for match in _SHORTCUT_IN_TEXT.finditer(text)]
