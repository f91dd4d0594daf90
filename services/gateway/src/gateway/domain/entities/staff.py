"""Signing in: passwords, and what each role may do."""

from typing import Final

from commerce_agent.domain.value_objects.role import Role
from gateway.domain.entities.api_key import Scope
from shared.kernel.errors import Forbidden, Invalid, TooMany, Unauthorized

MIN_PASSWORD_LENGTH = 10
"""Characters. Length is what counts (NIST SP 800-63B); nobody is made to use a digit."""
MAX_PASSWORD_LENGTH = 200


class BadPassword(Invalid):
    """A password has 10 to 200 characters."""

    code = "bad_password"
    message = "A password has 10 to 200 characters."


class WrongLogin(Unauthorized):
    """Wrong e-mail or password."""

    code = "wrong_login"
    message = "Wrong e-mail or password."


class PasswordNotSet(Unauthorized):
    """You have no password for this shop yet. Ask its owner or the operator to set one."""

    code = "password_not_set"
    message = "You have no password for this shop yet. Ask its owner or the operator to set one."


class WrongPassword(Forbidden):
    """The current password is wrong."""

    code = "wrong_password"
    message = "The current password is wrong."


class CurrentPasswordRequired(Forbidden):
    """Change your own password with PUT /v1/sessions/current/password."""

    code = "current_password_required"
    message = "Change your own password with PUT /v1/sessions/current/password."


class TooManyLogins(TooMany):
    """Too many wrong passwords. Try again later."""

    code = "too_many_logins"
    message = "Too many wrong passwords. Try again later."


class NoShop(Forbidden):
    """This person belongs to no such shop."""

    code = "no_shop"
    message = "This person belongs to no such shop."


class OwnersOnly(Forbidden):
    """Only an owner makes or unmakes owners."""

    code = "owners_only"
    message = "Only an owner makes or unmakes owners."


class MembersOnly(Forbidden):
    """A key has none of this: sign in as a member of staff."""

    code = "members_only"
    message = "A key has none of this: sign in as a member of staff."


class TlsRequired(Forbidden):
    """A password would travel readably: sign in over https."""

    code = "tls_needed"
    message = "A password would travel readably: sign in over https."


ROLE_SCOPES: Final = {
    Role.OWNER: frozenset({Scope.ALL}),
    Role.ADMIN: frozenset(set(Scope) - {Scope.PLATFORM, Scope.ALL}),
    Role.AGENT: frozenset(
        {
            Scope.TENANT_READ,
            Scope.MEMBERS_READ,
            Scope.CHANNELS_READ,
            Scope.PRODUCTS_READ,
            Scope.CUSTOMERS_WRITE,
            Scope.ORDERS_WRITE,
            Scope.CONVERSATIONS_WRITE,
            Scope.TICKETS_WRITE,
            Scope.DESK_READ,
        }
    ),
}
"""What each role may do, in the words of API keys. Admins do everything but make owners; agents
talk with customers and see to their orders, and change neither settings nor prices."""


def check_password(password: str) -> str:
    """A password that somebody may choose. Raises `BadPassword`."""
    if not MIN_PASSWORD_LENGTH <= len(password) <= MAX_PASSWORD_LENGTH or "\x00" in password:
        raise BadPassword
    return password
