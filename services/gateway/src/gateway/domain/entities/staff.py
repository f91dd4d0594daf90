"""Password rules, sign-in errors and the scopes of each staff role and preset."""

from collections.abc import Collection
from typing import Final

from commerce_agent.domain.value_objects.tenants.role import (
    PRESETS_WITHOUT_CHATS,
    MemberPreset,
    Right,
    Role,
)
from gateway.domain.entities.api_key import Scope
from shared.kernel import limits
from shared.kernel.errors import Forbidden, Invalid, TooMany, Unauthorized

MIN_PASSWORD_LENGTH = 10
"""In characters. There are no composition rules, following NIST SP 800-63B."""


class BadPassword(Invalid):
    code = "bad_password"
    message = "A password must have 10 to 200 characters."


class WrongLogin(Unauthorized):
    code = "wrong_login"
    message = "Wrong e-mail or password."


class PasswordNotSet(Unauthorized):
    code = "password_not_set"
    message = "You have no password for this shop yet. Ask its owner or the operator to set one."


class WrongPassword(Forbidden):
    code = "wrong_password"
    message = "The current password is wrong."


class CurrentPasswordRequired(Forbidden):
    code = "current_password_required"
    message = "Change your own password with PUT /v1/sessions/current/password."


class TooManyLogins(TooMany):
    code = "too_many_logins"
    message = "Too many wrong passwords. Try again later."


class NoShop(Forbidden):
    code = "no_shop"
    message = "You are not an active member of this shop, or the shop is suspended."


class OwnersOnly(Forbidden):
    code = "owners_only"
    message = "Only an owner can add, change or remove owners."


class MembersOnly(Forbidden):
    code = "members_only"
    message = "This is not available to API keys. Sign in as a staff member."


class TlsRequired(Forbidden):
    code = "tls_needed"
    message = "Sign in over https, so that the password is not sent unencrypted."


ROLE_SCOPES: Final = {
    Role.OWNER: frozenset({Scope.ALL}),
    Role.ADMIN: frozenset(set(Scope) - {Scope.PLATFORM, Scope.ALL}),
    Role.AGENT: frozenset(
        {
            Scope.TENANT_READ,
            Scope.MEMBERS_READ,
            Scope.CHANNELS_READ,
            Scope.PRODUCTS_READ,
            Scope.STOCK_WRITE,
            Scope.CUSTOMERS_WRITE,
            Scope.ORDERS_WRITE,
            Scope.CONVERSATIONS_WRITE,
            Scope.TICKETS_WRITE,
            Scope.HELPDESK_READ,
            Scope.KNOWLEDGE_READ,
        }
    ),
}
"""API scopes by role.

Admins can do everything except manage owners; agents handle customers and orders but cannot change
settings or prices.
"""


_MANAGING: Final = frozenset({Scope.ORDERS_WRITE, Scope.CUSTOMERS_WRITE})
_FULFILLING: Final = frozenset({Scope.ORDERS_READ, Scope.ORDERS_FULFIL})
_EVERY_PRESET: Final = frozenset(
    {Scope.TENANT_READ, Scope.MEMBERS_READ, Scope.PRODUCTS_READ, Scope.STOCK_WRITE}
)


def scopes_of(
    role: Role, preset: MemberPreset | None, rights: Collection[Right]
) -> frozenset[Scope]:
    """Return a member's scopes: those of the role, or else those that the preset's work needs."""
    if preset is None:
        return ROLE_SCOPES[role]
    with_chats = ROLE_SCOPES[role] - {Scope.ORDERS_WRITE}
    scopes = _EVERY_PRESET if preset in PRESETS_WITHOUT_CHATS else with_chats
    return scopes | (_MANAGING if Right.MANAGE_ORDERS in rights else _FULFILLING)


def check_password(password: str) -> str:
    """Validate a new password and return it. Raises `BadPassword`."""
    if not MIN_PASSWORD_LENGTH <= len(password) <= limits.PASSWORD or "\x00" in password:
        raise BadPassword
    return password
