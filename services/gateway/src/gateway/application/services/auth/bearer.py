"""Bearer token authentication."""

import hmac
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import lru_cache
from time import monotonic

from pydantic import SecretStr

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from gateway.application.ports.auth import ApiKeyStore, StoredKey
from gateway.application.services.auth.api_keys import ApiKeyService
from gateway.application.services.auth.login import StaffLogin, caller_of
from gateway.domain.entities.api_key import Caller, Scope
from shared.kernel.errors import Forbidden, Unauthorized
from shared.kernel.ttl_cache import TtlCache
from shared.security import api_keys

KEY_CACHE_TTL = timedelta(seconds=10)
"""Upper bound on the time a key revoked by another process still works in this one."""


class TenantSuspended(Forbidden):
    code = "tenant_suspended"
    message = "This tenant is suspended."


class Authentication:
    """Authentication of API keys by HMAC, with each lookup cached for ten seconds.

    With ``staff``, a member's session token is accepted as well.
    """

    def __init__(
        self,
        store: ApiKeyStore,
        pepper: SecretStr,
        *,
        staff: StaffLogin | None = None,
        now: Callable[[], float] = monotonic,
    ) -> None:
        self.api_keys = ApiKeyService(store, pepper)
        self._pepper = pepper
        self._staff = staff
        self._keys: TtlCache[str, StoredKey | None] = TtlCache(
            store.find, ttl=KEY_CACHE_TTL, now=now
        )

    async def caller(self, authorization: str | None, max_age: timedelta = KEY_CACHE_TTL) -> Caller:
        """Authenticate an ``Authorization`` header, using cached data at most ``max_age`` old.

        Raises:
            Unauthorized: the key is missing, unknown, revoked or expired.
            TenantSuspended: the key is valid but its tenant is suspended.
        """
        plaintext = bearer(authorization)
        prefix = api_keys.split(plaintext) if plaintext else None
        if prefix is None and self._staff is not None:
            session = await self._staff.session(plaintext, max_age)
            if session is not None:
                return caller_of(session)
        if plaintext is None or prefix is None:
            raise Unauthorized("send an API key as 'Authorization: Bearer aip_…'")
        return self._verify_key(await self._keys.get_newer(prefix, max_age), plaintext)

    def clear_cache(self) -> None:
        """Make a revocation take effect in this process at once."""
        self._keys.clear()

    def _verify_key(self, key: StoredKey | None, plaintext: str) -> Caller:
        given = api_keys.digest(plaintext, self._pepper)
        if key is None or not hmac.compare_digest(key.digest, given) or not key.usable:
            raise Unauthorized("this API key is invalid, expired or revoked")
        if not key.tenant_active:
            raise TenantSuspended
        caller = Caller(
            key_id=key.id,
            name=key.name,
            tenant_id=key.tenant_id,
            tenant_slug=key.tenant_slug,
            scopes=_scopes(key.scopes),
        )
        if key.tenant_id is None or caller.may(Scope.CHANNELS_WRITE):
            return caller
        viewer = Viewer(tenant_id=key.tenant_id, id=UserId(key.id), team="", sees=Visibility.ALL)
        return replace(caller, viewer=viewer)


@lru_cache(maxsize=1000)  # called on every request, and most keys share their scopes
def _scopes(names: tuple[str, ...]) -> frozenset[Scope]:
    """Parse scope names, ignoring those unknown to this release."""
    return frozenset(scope for scope in Scope if scope in names)


def bearer(authorization: str | None) -> str | None:
    """Extract the bearer token from an ``Authorization`` header."""
    scheme, _, token = (authorization or "").partition(" ")
    return token.strip() if scheme.lower() == "bearer" else None
