"""A customer's consent to marketing messages."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class ConsentSource(StrEnum):
    """``chat``: the customer wrote the keyword. ``staff``: staff or an API client recorded it."""

    CHAT = "chat"
    STAFF = "staff"


@dataclass(frozen=True, slots=True)
class MarketingConsent:
    """How and when a customer agreed to receive marketing messages."""

    source: ConsentSource
    given_at: datetime
