"""A check that the gateway's public HTTPS address leads to this installation."""

import asyncio
import hashlib
import hmac
import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Final

from shared.config.settings import is_public_url

PROOF_PATH: Final = "/health/proof"
_TIMEOUT_SECONDS: Final = 8


class AddressState(StrEnum):
    WORKING = "working"
    NOT_HTTPS = "not_https"
    """No public HTTPS address is configured."""
    UNREACHABLE = "unreachable"
    """The name, the connection or the certificate failed."""
    OTHER_SERVER = "other_server"


@dataclass(frozen=True, slots=True)
class PublicAddressCheck:
    base_url: str
    fetch: Callable[[str], Awaitable[str | None]]
    """Returns the start of the body at a URL, or ``None`` if no server answers there."""
    key: bytes = field(repr=False)

    @property
    def is_https(self) -> bool:
        return self.base_url.startswith("https://") and is_public_url(self.base_url)

    def proof(self, nonce: str) -> str:
        """Return the answer that only this installation can give."""
        message = f"address {nonce}".encode(errors="replace")
        return hmac.new(self.key, message, hashlib.sha256).hexdigest()

    async def check(self) -> AddressState:
        """Ask the public address for a proof."""
        if not self.is_https:
            return AddressState.NOT_HTTPS
        nonce = secrets.token_hex(16)
        try:
            async with asyncio.timeout(_TIMEOUT_SECONDS):
                response = await self.fetch(f"{self.base_url}{PROOF_PATH}?nonce={nonce}")
        except TimeoutError:
            response = None
        if response is None:
            return AddressState.UNREACHABLE
        return AddressState.WORKING if response == self.proof(nonce) else AddressState.OTHER_SERVER
