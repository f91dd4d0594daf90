"""API key scopes and the authenticated caller."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Undoer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import Decision
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.orders.stages import Rights
from commerce_agent.domain.value_objects.tenants.role import Right as Right
from commerce_agent.domain.value_objects.tenants.role import Viewer
from shared.kernel.errors import Detail, Forbidden, Invalid
from shared.kernel.ids import TenantId


class Scope(StrEnum):
    """A permission of an API key. ``…:write`` includes the matching ``…:read``."""

    PLATFORM = "platform"
    """Operators only: create and list tenants. Gives no access to a tenant's data."""
    ALL = "*"
    """Everything within the key's tenant."""
    TENANT_READ = "tenant:read"
    TENANT_WRITE = "tenant:write"
    MEMBERS_READ = "members:read"
    MEMBERS_WRITE = "members:write"
    CHANNELS_READ = "channels:read"
    CHANNELS_WRITE = "channels:write"
    PRODUCTS_READ = "products:read"
    PRODUCTS_WRITE = "products:write"
    STOCK_WRITE = "stock:write"
    """Change stock but not prices. Included in ``products:write``."""
    REPORTS_READ = "reports:read"
    CUSTOMERS_READ = "customers:read"
    CUSTOMERS_WRITE = "customers:write"
    ORDERS_READ = "orders:read"
    ORDERS_WRITE = "orders:write"
    ORDERS_FULFIL = "orders:fulfil"
    """Prepare, ship and deliver orders, but not change them. Included in ``orders:write``."""
    PAYMENTS_RECORD = "payments:record"
    """Record and reverse payments taken outside a provider."""
    BANK_READ = "bank:read"
    """Read the balances of the shop's accounts, and its bank lines."""
    PAYMENT_ACCOUNTS_READ = "payment-accounts:read"
    PAYMENT_ACCOUNTS_WRITE = "payment-accounts:write"
    CONVERSATIONS_READ = "conversations:read"
    CONVERSATIONS_WRITE = "conversations:write"
    TICKETS_READ = "tickets:read"
    TICKETS_WRITE = "tickets:write"
    HELPDESK_READ = "desk:read"
    HELPDESK_WRITE = "desk:write"
    """Helpdesk settings: labels, quick replies, boards, templates and business hours."""
    KNOWLEDGE_READ = "knowledge:read"
    KNOWLEDGE_WRITE = "knowledge:write"
    BROADCASTS_READ = "broadcasts:read"
    BROADCASTS_WRITE = "broadcasts:write"
    JOBS_READ = "jobs:read"
    JOBS_WRITE = "jobs:write"
    MODELS_READ = "models:read"
    MODELS_WRITE = "models:write"
    WEBHOOKS_READ = "webhooks:read"
    WEBHOOKS_WRITE = "webhooks:write"
    WORK_READ = "work:read"
    WORK_WRITE = "work:write"
    SIMULATOR = "simulator"


INCLUDED_IN: Final = {
    Scope.STOCK_WRITE: Scope.PRODUCTS_WRITE,
    Scope.ORDERS_FULFIL: Scope.ORDERS_WRITE,
}
_POWERFUL_SCOPES: Final = frozenset({Scope.ALL, Scope.MEMBERS_WRITE, Scope.PAYMENT_ACCOUNTS_WRITE})
"""Whoever holds one of these can let others into the shop or redirect its money."""
_BOOKS_SCOPES: Final = (
    Scope.PAYMENTS_RECORD,
    Scope.ORDERS_WRITE,
    Scope.PRODUCTS_WRITE,
    Scope.STOCK_WRITE,
    Scope.BANK_READ,
)
"""An undo can touch all of these, so only a caller with each may undo another's activity."""


class UnknownScope(Invalid):
    code = "unknown_scope"
    message = "There is no such scope."


class BadSuccessor(Invalid):
    code = "bad_successor"
    message = "The successor must be an active key that was made with the key being revoked."


class ExpiryInPast(Invalid):
    code = "expiry_in_past"
    message = "A key must expire in the future."


class GrantExceedsCaller(Forbidden):
    code = "grant_exceeds_caller"
    message = "You cannot grant more access than you have."


class ConfirmationRequired(Forbidden):
    code = "confirmation_required"
    message = "Confirm your password with PUT /v1/sessions/current/confirmation, then try again."


class ScopeMissing(Forbidden):
    code = "scope_missing"
    message = "This API key does not have the required scope."


class RightMissing(Forbidden):
    code = "right_missing"
    message = "This shop does not allow agents to do this. Ask an owner or an admin."


@dataclass(frozen=True, slots=True, kw_only=True)
class Caller:
    """The authenticated API key or staff member. ``tenant_id`` is ``None`` for an operator."""

    key_id: UUID
    name: str
    """The key's or member's name, recorded as the actor of its changes."""
    tenant_id: TenantId | None
    tenant_slug: str | None
    scopes: frozenset[Scope]
    member_id: UserId | None = None
    """Set for a signed-in member; ``None`` for an API key."""
    viewer: Viewer | None = None
    """Restricts the visible conversations; ``None`` means all."""
    denied_rights: frozenset[Right] = frozenset()
    """The rights that an agent has not been given. Empty for every other caller."""
    is_confirmed: bool = field(default=True, compare=False)
    """False for a session that has not given its password again in the last minutes."""
    must_set_up_two_factor: bool = False
    """True for a member who lacks the two-step sign-in that the shop requires."""

    @property
    def is_operator(self) -> bool:
        return Scope.PLATFORM in self.scopes

    def may(self, scope: Scope) -> bool:
        """Check whether the caller's scopes include this one."""
        if scope in self.scopes:
            return True
        if scope is Scope.PLATFORM:
            return False
        return Scope.ALL in self.scopes or _write_scope(scope) in self.scopes

    def require(self, scope: Scope) -> None:
        """Raise `ScopeMissing` unless the caller has the scope."""
        if not self.may(scope):
            raise ScopeMissing(f"this needs the scope {scope}", scope=str(scope))

    def require_confirmation(self) -> None:
        """Raise `ConfirmationRequired` unless a stolen session can be ruled out."""
        if not self.is_confirmed:
            raise ConfirmationRequired

    def require_may_grant(self, scopes: Collection[Scope]) -> None:
        """Check that the caller may pass these scopes on, to a member or a key.

        Raises:
            GrantExceedsCaller: the caller lacks one of them.
            ConfirmationRequired: they would let a stolen session keep the shop or take its money.
        """
        if missing := sorted(scope for scope in scopes if not self.may(scope)):
            raise GrantExceedsCaller(
                Detail(
                    "this would grant scopes that the caller lacks: %(names)s",
                    names=", ".join(missing),
                ),
                scopes=missing,
            )
        if not _POWERFUL_SCOPES.isdisjoint(scopes):
            self.require_confirmation()

    def require_of_member(self, scope: Scope) -> None:
        """Raise `ScopeMissing` for a member without the scope. An API key does not need it."""
        if self.member_id is not None:
            self.require(scope)

    def has_right(self, right: Right) -> bool:
        """Check whether the shop allows the caller an action. Its scope is needed as well."""
        return right not in self.denied_rights

    def require_right(self, right: Right) -> None:
        """Raise `RightMissing` unless the caller has the right."""
        if not self.has_right(right):
            raise RightMissing(right=str(right))

    def may_collect(self, right: Right) -> bool:
        """Check for ``payments:record``, or for a member's right to one part of it."""
        is_granted = self.member_id is not None and self.has_right(right)
        return is_granted or self.may(Scope.PAYMENTS_RECORD)

    def require_may_collect(self, right: Right) -> None:
        """Raise `ScopeMissing` unless the caller `may_collect`."""
        if not self.may_collect(right):
            self.require(Scope.PAYMENTS_RECORD)

    def may_decide(self, decision: Decision) -> bool:
        """Check for the decision's right, and for the scope that goes with it."""
        right = decision.rules.right
        if right.collects_money:
            return self.may_collect(right)
        return self.may(Scope.ORDERS_WRITE) and self.has_right(right)

    def require_may_decide(self, decision: Decision) -> None:
        """Raise `ScopeMissing` or `RightMissing` unless the caller `may_decide`."""
        if not self.may_decide(decision):
            right = decision.rules.right
            self.require(Scope.PAYMENTS_RECORD if right.collects_money else Scope.ORDERS_WRITE)
            self.require_right(right)

    def require_may_approve(self, basket: Order) -> None:
        """Raise `ScopeMissing` for a day to pay, unless the caller may collect later."""
        deal = basket.waiting_deal
        grants_credit = deal.terms.pay_on if deal else basket.adjustments.credit
        if grants_credit:
            self.require(Scope.PAYMENTS_RECORD)

    @property
    def order_rights(self) -> Rights:
        """The scopes and rights that decide which actions an order offers to the caller."""
        held = {
            Rights.FULFIL: self.may(Scope.ORDERS_FULFIL),
            Rights.MANAGE: self.may(Scope.ORDERS_WRITE),
            Rights.RECORD_MONEY: self.may(Scope.PAYMENTS_RECORD),
            Rights.TAKE_CASH: self.may_collect(Right.TAKE_CASH),
            Rights.CHECK_PROOFS: self.may_collect(Right.CHECK_PROOFS),
            Rights.REFUND: self.has_right(Right.REFUND),
        }
        return Rights(sum(each.value for each, is_held in held.items() if is_held))

    @property
    def undoer(self) -> Undoer:
        manages_books = all(map(self.may, _BOOKS_SCOPES))
        return Undoer(id=self.key_id, name=self.name, manages_books=manages_books)

    @property
    def may_read_requests(self) -> bool:
        """False for a member who neither reads chats nor decides what customers ask in them."""
        needed = (Scope.CONVERSATIONS_READ, Scope.ORDERS_WRITE)
        return self.member_id is None or any(map(self.may, needed))

    def belongs_to(self, tenant: str) -> bool:
        """Check whether a tenant id or slug from a URL is the caller's own tenant."""
        return self.tenant_id is not None and tenant in (str(self.tenant_id), self.tenant_slug)


def validate_scopes(wanted: Iterable[str], *, operator: bool) -> Collection[Scope]:
    """Validate and sort the scopes of a new key.

    Raises:
        UnknownScope: a name is unknown, the list is empty, or ``platform`` is combined with a
            tenant.
    """
    try:
        scopes = sorted({Scope(name) for name in wanted})
    except ValueError as error:
        raise UnknownScope(
            Detail("%(cause)s; known are %(scopes)s", cause=error, scopes=", ".join(Scope))
        ) from error
    if operator and scopes != [Scope.PLATFORM]:
        raise UnknownScope("an operator key must have only the scope platform")
    if not operator and (not scopes or Scope.PLATFORM in scopes):
        raise UnknownScope(
            "a tenant key needs at least one scope and cannot have the scope platform"
        )
    return scopes


def _write_scope(scope: Scope) -> str:
    subject, _, verb = scope.partition(":")
    return f"{subject}:write" if verb == "read" else INCLUDED_IN.get(scope, scope)
