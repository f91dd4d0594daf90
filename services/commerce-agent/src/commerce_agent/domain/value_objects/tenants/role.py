"""Staff roles, presets, rights and conversation visibility."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import TenantId


class Role(StrEnum):
    OWNER = "owner"
    ADMIN = "admin"
    AGENT = "agent"


class Right(StrEnum):
    """An action that agents may take only if their shop allows it, to all or to one person."""

    REFUND = "refund"
    EXPORT = "export"
    DISCOUNT = "discount"
    """Set a discount or a shipping fee on one order."""
    TAKE_CASH = "take_cash"
    """Record cash for an order, and nothing else that `payments:record` allows."""
    CHECK_PROOFS = "check_proofs"
    """See, approve and reject payment proofs."""
    MANAGE_ORDERS = "manage_orders"
    """Make, change, correct and cancel orders, and handle returns."""

    @property
    def collects_money(self) -> bool:
        return self in (Right.TAKE_CASH, Right.CHECK_PROOFS)


SHOP_RIGHTS: Final = frozenset(Right) - {Right.MANAGE_ORDERS}
"""The rights that a shop decides for its agents without a preset. They always have the others."""


class MemberPreset(StrEnum):
    """The work of an agent who has rights of their own. One without a preset does all of it."""

    CHAT = "chat"
    PACKING = "packing"
    CASHIER = "cashier"

    @property
    def default_rights(self) -> tuple[Right, ...]:
        return {
            MemberPreset.CHAT: (Right.MANAGE_ORDERS,),
            MemberPreset.PACKING: (),
            MemberPreset.CASHIER: (Right.MANAGE_ORDERS, Right.TAKE_CASH, Right.CHECK_PROOFS),
        }[self]


PRESETS_WITHOUT_CHATS: Final = (MemberPreset.PACKING, MemberPreset.CASHIER)
"""Their members see no conversation or ticket, and are given none."""


def denied_rights(
    role: Role, preset: MemberPreset | None, own: Iterable[Right], of_shop: Iterable[Right]
) -> frozenset[Right]:
    """Return the rights that a member lacks: by their own with a preset, else by the shop's."""
    if role is not Role.AGENT:
        return frozenset()
    return frozenset(Right).difference(own) if preset else SHOP_RIGHTS.difference(of_shop)


class Visibility(StrEnum):
    """The conversations an agent can see, in addition to those they participate in."""

    ALL = "all"
    TEAM = "team"
    """Conversations of their team and its members, and unassigned ones."""
    OWN = "own"


@dataclass(frozen=True, slots=True, kw_only=True)
class Viewer:
    """An agent, or a key that may not decide about personal chats.

    Queries without a viewer return all conversations.
    """

    tenant_id: TenantId
    id: UserId
    team: str
    sees: Visibility
    preset: MemberPreset | None = None
