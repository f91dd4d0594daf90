"""Storage interfaces for the set-up link and the checklist that follows it."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Final, Protocol

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.ids import TenantId

FIRST_SALE_STEPS: Final = ("model", "catalogue", "payment", "shipping", "alerts", "whatsapp")
"""The model comes first because it reads the price list, and the number last because it lets
customers in."""


class SetupStore(Protocol):
    """The installation's unused set-up links, each known by its digest."""

    async def add_link(self, digest: bytes, lifetime: timedelta) -> None:
        """Store a link that stays valid beside later ones. Raises `RecoveryKeyShown`."""
        ...

    async def replace_link(self, digest: bytes, lifetime: timedelta) -> None:
        """Store a link in place of the last one that was stored in this way."""
        ...

    async def has_link(self, digest: bytes) -> bool: ...

    async def has_shop(self, *, besides: str | tuple[str, ...] | None) -> bool:
        """Check whether a shop exists whose slug is not ``besides``, or not among them."""
        ...

    async def may_show_recovery_key(self, digest: bytes) -> bool:
        """Check that backups go to a bucket, this key is unsaved, and no shop is about to open."""
        ...

    async def record_recovery_key(
        self, tenant_id: TenantId, digest: bytes, *, is_saved: bool
    ) -> None:
        """Store and audit that the owner has viewed or saved this key."""
        ...

    async def slugs_like(self, prefix: str) -> set[str]: ...

    async def open_shop(
        self, digest: bytes, tenant: Tenant, owner: Member, simulator: Channel
    ) -> bool:
        """Use up the link and store the shop in one transaction; false if the link is not valid.

        Raises:
            SlugTaken: nothing is changed.
        """
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupProgress:
    """What a shop has set up so far."""

    profile: bool
    """It says what it sells or where it is."""
    hours: bool
    model: bool
    """A real model answers, not the offline one."""
    catalogue: bool
    """A product is on sale."""
    payment: bool
    """Real customers can pay, and never with play money."""
    test_order: bool
    """A test order was paid."""
    whatsapp: bool
    """A number is connected."""
    knowledge: bool = False
    """The AI has an entry to answer from."""
    alerts: bool = False
    """An owner or admin gets alerts on a device or by WhatsApp."""
    shipping: bool = False
    """It has chosen what delivery costs, or agrees that in each chat."""
    alert_route: bool = True
    """An owner or admin can be told that the number is disconnected."""

    @property
    def steps(self) -> dict[str, bool]:
        """Every step, including those that a sale does not need, and whether each is done."""
        later = "model catalogue knowledge alerts shipping payment test_order whatsapp"
        first = {"profile": self.profile and self.hours}
        steps = first | {name: getattr(self, name) for name in later.split()}
        return steps | {"alerts": self.alerts and self.alert_route}

    @property
    def is_complete(self) -> bool:
        return all(self.steps.values())

    @property
    def first_sale_steps(self) -> dict[str, bool]:
        """The steps that the console asks for, in their order, and whether each is done."""
        steps = self.steps
        return {name: steps[name] for name in FIRST_SALE_STEPS}

    @property
    def is_ready_to_sell(self) -> bool:
        return all(self.first_sale_steps.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class DemoParts:
    """The parts of a shop that would serve a real customer with a stand-in."""

    demo_model: bool = False
    needs_real_model: bool = False
    """A number's mode asks for replies, which the demo model may not write."""
    play_money: bool = False
    """A method that is switched on uses a payment account in test mode."""
    lacks_delivery_fee: bool = False
    """The AI cannot finish an order for delivery without asking staff."""
