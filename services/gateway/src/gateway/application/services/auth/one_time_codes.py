"""Checks TOTP codes (RFC 6238) and recovery codes. Each works once."""

import hashlib
import hmac
import re
import secrets
from typing import Final

import pyotp
from pydantic import SecretStr

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.ports.auth import SecondFactor, SecondFactors
from shared.kernel.ids import TenantId
from shared.security.crypto import read_secret_key

RECOVERY_CODE_COUNT: Final = 10
_RECOVERY_ALPHABET: Final = "abcdefghjkmnpqrstuvwxyz23456789"
"""Without the characters that look alike on paper."""
_CLOCK_DRIFT_STEPS: Final = (1, 0, -1)


class OneTimeCodes:
    """Only HMACs of recovery codes are stored."""

    def __init__(self, store: SecondFactors, pepper: SecretStr) -> None:
        self._store = store
        self._key = read_secret_key(pepper, "API_KEY_PEPPER")

    async def consume(self, tenant_id: TenantId, member_id: UserId, code: str) -> bool:
        """Use up a code of either kind. The caller limits the attempts."""
        factor = await self._store.find(tenant_id, member_id)
        if factor is None or not factor.is_confirmed:
            return False
        if (step := matching_step(factor, code)) is not None:
            return await self._store.use_step(factor, step)
        return await self._store.use_recovery_code(factor, self._digest(factor, code))

    def new_recovery_codes(self, factor: SecondFactor) -> dict[str, bytes]:
        """Generate recovery codes, each with the digest to store."""
        codes = [f"{_random_group()}-{_random_group()}" for _ in range(RECOVERY_CODE_COUNT)]
        return {code: self._digest(factor, code) for code in codes}

    def _digest(self, factor: SecondFactor, code: str) -> bytes:
        message = f"recovery {factor.member_id} ".encode() + _normalize(code)
        return hmac.new(self._key, message, hashlib.sha256).digest()


def matching_step(factor: SecondFactor, code: str) -> int | None:
    """Return the code's 30-second step, if that is the current or an adjacent one."""
    totp = pyotp.TOTP(factor.secret)
    current = totp.timecode(factor.read_at)
    for step in (current + drift for drift in _CLOCK_DRIFT_STEPS):
        if hmac.compare_digest(totp.generate_otp(step).encode(), _normalize(code)):
            return step
    return None


def _normalize(code: str) -> bytes:
    return re.sub(r"[\s-]", "", code).lower().encode(errors="replace")


def _random_group() -> str:
    return "".join(secrets.choice(_RECOVERY_ALPHABET) for _ in range(5))
