"""Management of a shop's staff members and their passwords."""

from collections.abc import Callable, Collection, Mapping, Sequence
from copy import copy
from dataclasses import dataclass

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.member import (
    LastOwner,
    Member,
    checked_rights,
    email_key,
    normalize_email,
)
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import MemberPreset, Right, Role, Visibility
from gateway.application.ports.auth import Accounts
from gateway.application.services.auth.passwords import Passwords
from gateway.domain.entities.api_key import Caller, Scope
from gateway.domain.entities.staff import (
    CurrentPasswordRequired,
    OwnersOnly,
    check_password,
    scopes_of,
)
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class StaffService:
    """Staff management. ``by`` is the caller; ``None`` is the CLI operator, who may do anything."""

    uow: UnitOfWorkFactory
    accounts: Accounts
    passwords: Passwords
    on_change: Callable[[], None] = lambda: None
    """Called after a member has changed, to drop cached sessions and keys."""

    async def list(self, tenant_id: TenantId) -> Sequence[Member]:
        """Return all current and former members, sorted by name."""
        async with self.uow(tenant_id) as uow:
            return sorted(await uow.members.all(), key=lambda member: member.name.lower())

    async def get(self, tenant_id: TenantId, user_id: UserId) -> Member:
        """Raises `MemberNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.members.get(user_id)

    async def add(
        self,
        tenant_id: TenantId,
        *,
        email: str,
        name: str,
        password: str,
        role: Role,
        team: str = "",
        sees: Visibility = Visibility.ALL,
        preset: MemberPreset | None = None,
        rights: Collection[Right] | None = None,
        by: Caller | None = None,
    ) -> Member:
        """Add a member. The password is valid for this shop only.

        Raises:
            BadEmail, BadPassword, BadText, BadRights: a field is invalid.
            OwnersOnly, GrantExceedsCaller, ConfirmationRequired: see `check_may_grant`.
            TenantNotFound, AlreadyMember: the shop is unknown, or the person is already a member.
        """
        check_may_grant(by, role, preset, checked_rights(role, preset, rights))
        hashed = await self.passwords.hash(check_password(password))
        user_id = await self.accounts.ensure(normalize_email(email), hashed)
        async with self.uow(tenant_id) as uow:
            await uow.tenants.get(tenant_id)
            at = await uow.now()
            member = Member.add(
                user_id,
                tenant_id=tenant_id,
                name=name,
                email=email,
                role=role,
                team=team,
                sees=sees,
                preset=preset,
                rights=rights,
                password_hash=hashed,
                at=at,
            )
            uow.members.add(member)
            await uow.commit()
        return member

    async def change(
        self,
        tenant_id: TenantId,
        user_id: UserId,
        *,
        name: str | None = None,
        role: Role | None = None,
        team: str | None = None,
        sees: Visibility | None = None,
        available: bool | None = None,
        active: bool | None = None,
        password: str | None = None,
        preset: MemberPreset | None = None,
        rights: Collection[Right] | None = None,
        sets_preset: bool = False,
        by: Caller | None = None,
    ) -> Member:
        """Update the given fields. ``active=False`` or a new password ends the member's sessions.

        Raises:
            MemberNotFound, LastOwner, OwnersOnly, BadText, BadPassword, CurrentPasswordRequired,
            BadRights, GrantExceedsCaller, ConfirmationRequired: nothing is changed.
        """
        hashed = None
        if password is not None:
            check_may_reset_password(by, user_id)
            hashed = await self.passwords.hash(check_password(password))
        async with self.uow(tenant_id) as uow:
            owners = await uow.members.owners()
            member = await uow.members.get(user_id)
            check_only_owners(by, member.role, role)
            before = copy(member)
            member.change(
                at=await uow.now(),
                name=name,
                role=role,
                team=team,
                sees=sees,
                available=available,
                active=active,
                preset=preset,
                sets_preset=sets_preset,
                rights=rights,
            )
            if before.is_owner and not member.is_owner:
                if owners <= 1:
                    raise LastOwner
                check_may_grant(by, Role.OWNER)
            if hashed is not None or _gains_access(before, member):
                check_may_grant(by, member.role, member.preset, member.rights)
            if hashed is not None:
                member.set_password(hashed, at=await uow.now())
            await uow.commit()
        self.on_change()
        if hashed is not None:
            await self.accounts.unlock(user_id)
        return member

    async def agent_rights(self, tenant_id: TenantId) -> frozenset[Right]:
        """Return what the shop allows its agents."""
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).agent_rights

    async def change_agent_rights(
        self, tenant_id: TenantId, changes: Mapping[Right, bool], *, by: Caller | None = None
    ) -> frozenset[Right]:
        """Grant or withdraw the named rights, and return all that agents now have.

        Raises:
            GrantExceedsCaller: the caller grants a right but lacks the scopes of an agent, or a
                right to collect money without ``payments:record``.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            rights = frozenset(r for r in Right if changes.get(r, r in tenant.agent_rights))
            if granted := rights - tenant.agent_rights:
                check_may_grant(by, Role.AGENT, rights=granted)
            tenant.set_agent_rights(rights, at=await uow.now())
            await uow.commit()
        self.on_change()
        return rights

    async def set_password(
        self, email: str, password: str, tenant_id: TenantId | None = None
    ) -> int:
        """Set a password as the operator, in one shop or in all; return how many shops.

        Raises:
            BadPassword, MemberNotFound: nothing has changed.
        """
        hashed = await self.passwords.hash(check_password(password))
        return await self.accounts.set_password(email_key(email), hashed, tenant_id)


def _gains_access(before: Member, after: Member) -> bool:
    """Check whether a change lets the member do or see something that they could not before."""
    if after.active and not before.active:
        return True
    if after.role is not before.role:
        return before.role is Role.AGENT or after.role is Role.OWNER
    if after.preset is not before.preset or not set(after.rights) <= set(before.rights):
        return True
    if after.role is not Role.AGENT or before.sees is Visibility.ALL:
        return False
    return after.sees is not Visibility.OWN and (after.sees, after.team) != (
        before.sees,
        before.team,
    )


def check_may_grant(
    by: Caller | None,
    role: Role,
    preset: MemberPreset | None = None,
    rights: Collection[Right] = (),
) -> None:
    """Check that the caller may give somebody this access, or the way into an account with it.

    Raises `OwnersOnly`, and the errors of `Caller.require_may_grant`.
    """
    check_only_owners(by, role)
    if by is not None:
        money = {Scope.PAYMENTS_RECORD for each in rights if each.collects_money}
        by.require_may_grant(scopes_of(role, preset, rights) | money)


def check_may_reset_password(by: Caller | None, user_id: UserId) -> None:
    """Check that the caller may replace this member's password without knowing it."""
    if by is not None and by.member_id == user_id:
        raise CurrentPasswordRequired  # a stolen session must not be enough to take the account
    if by is not None and Scope.ALL not in by.scopes:
        raise OwnersOnly("Only an owner sets another member's password.")


def check_only_owners(by: Caller | None, *roles: Role | None) -> None:
    """Check that only an owner acts on the role ``owner``."""
    if by is not None and Role.OWNER in roles and Scope.ALL not in by.scopes:
        raise OwnersOnly
