"""API keys: 256 random bits, shown once and stored only as a peppered HMAC."""

import hashlib
import hmac
import re
import secrets
from dataclasses import dataclass, field
from functools import lru_cache

from pydantic import SecretStr

from shared.security.crypto import read_secret_key

_FORM = re.compile(r"aip_([a-z0-9]{12})_([A-Za-z0-9_-]{43})\Z")
_PREFIX_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789"


@dataclass(frozen=True, slots=True)
class MintedKey:
    """A new API key. ``plaintext`` is shown to its owner and never stored."""

    plaintext: str = field(repr=False)
    prefix: str
    digest: bytes


def mint(pepper: SecretStr) -> MintedKey:
    """Generate a key ``aip_<prefix>_<secret>``. The prefix is used to look it up."""
    prefix = "".join(secrets.choice(_PREFIX_ALPHABET) for _ in range(12))
    plaintext = f"aip_{prefix}_{secrets.token_urlsafe(32)}"
    return MintedKey(plaintext=plaintext, prefix=prefix, digest=digest(plaintext, pepper))


def split(plaintext: str) -> str | None:
    """Return a key's prefix, or ``None`` if the text is not a well-formed key."""
    match = _FORM.match(plaintext)
    return match[1] if match else None


def digest(plaintext: str, pepper: SecretStr) -> bytes:
    """Return the HMAC that is stored instead of the key. Compare with `hmac.compare_digest`."""
    digested = _peppered(pepper).copy()
    digested.update(plaintext.encode())
    return digested.digest()


@lru_cache(maxsize=1)  # needed on every request; a process has one pepper
def _peppered(pepper: SecretStr) -> hmac.HMAC:
    return hmac.new(read_secret_key(pepper, "API_KEY_PEPPER"), digestmod=hashlib.sha256)
