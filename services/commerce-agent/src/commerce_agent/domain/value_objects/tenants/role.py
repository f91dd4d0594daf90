"""Staff roles, rights and conversation visibility."""

from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import TenantId


class Role(StrEnum):
    OWNER = "owner"
    ADMIN = "admin"
    AGENT = "agent"


class Right(StrEnum):
    """An action that agents may take only if their shop allows it."""

    REFUND = "refund"
    EXPORT = "export"
    DISCOUNT = "discount"
    """Set a discount or a shipping fee on one order."""
    TAKE_CASH = "take_cash"
    """Record cash for an order, and nothing else that `payments:record` allows."""
    CHECK_PROOFS = "check_proofs"
    """See, approve and reject payment proofs."""

    @property
    def collects_money(self) -> bool:
        return self in (Right.TAKE_CASH, Right.CHECK_PROOFS)


class Visibility(StrEnum):
    """The conversations an agent can see, in addition to those they participate in."""

    ALL = "all"
    TEAM = "team"
    """Conversations of their team and its members, and unassigned ones."""
    OWN = "own"


@dataclass(frozen=True, slots=True, kw_only=True)
class Viewer:
    """An agent with restricted visibility. Queries without a viewer return all conversations."""

    tenant_id: TenantId
    id: UserId
    team: str
    sees: Visibility
