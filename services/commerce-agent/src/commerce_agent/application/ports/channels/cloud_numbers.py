"""Port for setting up a Cloud API number at Meta. Never called inside a transaction."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant


@dataclass(frozen=True, slots=True, kw_only=True)
class NumberCheck:
    """The result of testing a number's settings at Meta."""

    phone: str | None = None
    verified_name: str | None = None
    problem: str | None = None
    """A stable code, or ``None`` if the number can send and receive."""
    detail: str | None = None
    """Meta's explanation of the problem."""
    is_limited: bool = False
    """Meta lets the number send, but not without restrictions."""
    messaging_limit: int | None = None


class CloudNumbers(Protocol):
    """Every method raises ``Unavailable`` if Meta cannot be reached."""

    async def connect(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        """Test the token, both ids and the app secret, and subscribe the app to the account."""
        ...

    async def read_health(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        """Ask only whether the number can send, and for its limit. `connect` includes this."""
        ...

    async def register(self, tenant: Tenant, channel: Channel, pin: str) -> None:
        """Register the number for the Cloud API. Raises `MetaRefused`."""
        ...
