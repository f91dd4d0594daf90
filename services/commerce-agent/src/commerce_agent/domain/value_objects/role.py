"""What a person may do in a shop."""

from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import TenantId


class Role(StrEnum):
    OWNER = "owner"
    ADMIN = "admin"
    AGENT = "agent"


class Visibility(StrEnum):
    """Whose conversations an agent sees, beside those in which they take part."""

    ALL = "all"
    TEAM = "team"
    """Those of their team and its members, and those that nobody has."""
    OWN = "own"


@dataclass(frozen=True, slots=True, kw_only=True)
class Viewer:
    """An agent who sees a part of the shop's conversations. Where there is none, all are seen."""

    tenant_id: TenantId
    id: UserId
    team: str
    sees: Visibility
