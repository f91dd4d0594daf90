"""A shop's terms for returns and exchanges."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel import limits
from shared.kernel.errors import Invalid


class BadReturnPolicy(Invalid):
    code = "bad_return_policy"
    message = "The time for a return must be between 1 and 365 days."


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnPolicy:
    """The terms that customers are told. Staff decide each request. Raises `BadReturnPolicy`."""

    text: str = ""
    days: int | None = None
    """Counted from delivery, or from dispatch if no delivery was recorded."""

    def __post_init__(self) -> None:
        text = paragraph(self.text, field="text", max_length=limits.RETURN_POLICY)
        object.__setattr__(self, "text", text)
        if self.days is not None and not 1 <= self.days <= 365:
            raise BadReturnPolicy(field="days")

    def is_late(self, since: datetime, at: datetime) -> bool:
        return self.days is not None and (at - since).days > self.days
