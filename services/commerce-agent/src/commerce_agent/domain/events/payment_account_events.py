"""Domain events of payment accounts."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class PaymentAccountAdded(DomainEvent):
    name: ClassVar[str] = "payment_account.added"

    account_id: PaymentAccountId
    provider: str
    is_production: bool


@dataclass(frozen=True, kw_only=True, slots=True)
class PaymentAccountUpdated(DomainEvent):
    name: ClassVar[str] = "payment_account.updated"

    account_id: PaymentAccountId
    fields: tuple[str, ...]
