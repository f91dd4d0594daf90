"""The offer of the backups' recovery key to the owner of an installation's only shop."""

from dataclasses import dataclass
from hashlib import sha256

from pydantic import SecretStr

from commerce_agent.domain.value_objects.tenants.role import Role
from gateway.application.ports.auth import Session
from gateway.application.ports.setup import SetupStore
from gateway.application.services.auth.login import StaffLogin
from shared.kernel.demo import DEMO_SLUGS
from shared.kernel.errors import NotFound


class NoRecoveryKey(NotFound):
    code = "no_recovery_key"
    message = "There is no recovery key for you to save."


@dataclass(frozen=True, slots=True)
class RecoveryKeyOffer:
    """Shows the key until the owner has saved it. It opens every shop's data."""

    key: SecretStr | None
    store: SetupStore
    login: StaffLogin

    @property
    def digest(self) -> bytes:
        return sha256(self.key.get_secret_value().encode() if self.key else b"").digest()

    async def is_open(self, session: Session) -> bool:
        """Any other shop closes the offer, also a demo or a suspended one."""
        return (
            self.key is not None
            and session.role is Role.OWNER
            and session.tenant_slug not in DEMO_SLUGS
            and await self.store.may_show_recovery_key(self.digest)
            and not await self.store.has_shop(besides=session.tenant_slug)
        )

    async def show(self, session: Session, *, password: str, code: str, client: str | None) -> str:
        """Return the key. Raises `NoRecoveryKey`, and as `StaffLogin.reauthenticate` does."""
        if self.key is None or not await self.is_open(session):
            raise NoRecoveryKey
        await self.login.reauthenticate(session, password, code=code, client=client)
        await self.store.record_recovery_key(session.tenant_id, self.digest, is_saved=False)
        return self.key.get_secret_value()

    async def confirm(self, session: Session, digest: str) -> None:
        """End the offer. ``digest`` proves that this key was shown. Raises `NoRecoveryKey`."""
        if digest != self.digest.hex() or not await self.is_open(session):
            raise NoRecoveryKey
        await self.store.record_recovery_key(session.tenant_id, self.digest, is_saved=True)
