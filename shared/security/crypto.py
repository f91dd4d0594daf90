"""Encrypt secrets at rest with AES-256-GCM, using per-tenant keys wrapped by the master key.

The tenant, table, column and row are authenticated as associated data, so a ciphertext that is
copied elsewhere does not decrypt. Nonces are 96 random bits (NIST SP 800-38D).
"""

import base64
import binascii
import hmac
import json
import os
from contextlib import suppress
from pathlib import Path
from typing import Self
from uuid import UUID

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from pydantic import SecretStr

from shared.config.settings import SecuritySettings
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId

_VERSION = b"\x01"
_NONCE_BYTES = 12
_KEY_BYTES = 32


class DecryptionFailed(DomainError):
    """The key is wrong, or the ciphertext was altered or copied from another row."""

    code = "undecipherable"
    message = "A stored secret could not be decrypted. Check MASTER_KEY."


class WeakKey(ValueError):
    """A configured key is not 32 bytes in base64."""


def new_secret_key() -> str:
    """Generate 32 random bytes in base64, the format of MASTER_KEY and API_KEY_PEPPER."""
    return base64.b64encode(os.urandom(_KEY_BYTES)).decode()


def missing_key_message(name: str) -> str:
    """Return the error for a key that is not set, with the command that makes one."""
    return (
        f"{name} is not set. Give every service the same one. For a new installation, "
        f"run: echo {name}=$(openssl rand -base64 32) >> .env"
    )


def read_secret_key(value: SecretStr, name: str) -> bytes:
    """Decode a configured base64 key.

    Raises:
        WeakKey: it is not 32 bytes in base64. The message includes ``name`` but not the value.
    """
    try:
        key = base64.b64decode(value.get_secret_value(), validate=True)
    except binascii.Error, ValueError:
        key = b""
    if len(key) != _KEY_BYTES:
        raise WeakKey(f"{name} must be {_KEY_BYTES} random bytes in base64")
    return key


class KeyRing:
    """Holds the master key, which wraps and unwraps the tenants' keys.

    During a rotation the ``previous`` key unwraps too. With a ``file`` (a data directory's
    ``credentials.json``), the ring follows a rotation that happens while the process runs.
    """

    def __init__(
        self, master_key: SecretStr, previous: SecretStr | None = None, file: Path | None = None
    ) -> None:
        self._keys = [read_secret_key(master_key, "MASTER_KEY")]
        if previous is not None:
            self._keys.append(read_secret_key(previous, "MASTER_KEY_PREVIOUS"))
        self._file = file

    @classmethod
    def from_settings(cls, settings: SecuritySettings) -> Self:
        """Raises `WeakKey` if MASTER_KEY is missing or a key is malformed."""
        if settings.master_key is None:
            raise WeakKey(missing_key_message("MASTER_KEY"))
        return cls(settings.master_key, settings.master_key_previous, settings.master_key_file)

    def new_wrapped_key(self, tenant_id: TenantId) -> bytes:
        """Generate a tenant key and return it encrypted with the master key."""
        self._reload()
        return self._wrap(tenant_id, os.urandom(_KEY_BYTES))

    def tenant(self, tenant_id: TenantId, wrapped_key: bytes) -> TenantCipher:
        """Unwrap a tenant's key and return its cipher.

        Raises:
            DecryptionFailed: it was wrapped by another master key, or for another tenant.
        """
        try:
            key = _unwrap(self._keys, tenant_id, wrapped_key)
        except DecryptionFailed:
            self._reload()
            key = _unwrap(self._keys, tenant_id, wrapped_key)
        return TenantCipher(tenant_id, key)

    def rewrap(self, tenant_id: TenantId, wrapped_key: bytes) -> bytes | None:
        """Return the tenant's key under the current master key, or ``None`` if it already is.

        Raises:
            DecryptionFailed: no key of this ring wrapped it.
        """
        with suppress(DecryptionFailed):
            _unwrap(self._keys[:1], tenant_id, wrapped_key)
            return None
        return self._wrap(tenant_id, _unwrap(self._keys, tenant_id, wrapped_key))

    def _wrap(self, tenant_id: TenantId, key: bytes) -> bytes:
        return _encrypt(AESGCM(self._keys[0]), key, _key_associated_data(tenant_id))

    def _reload(self) -> None:
        """Put the file's keys first. Older ones stay, for wrapped keys that were read earlier."""
        if self._file is None:
            return
        stored = json.loads(self._file.read_bytes())
        names = (name for name in ("master_key", "previous_master_key") if stored.get(name))
        keys = [read_secret_key(SecretStr(stored[name]), name) for name in names]
        self._keys = list(dict.fromkeys([*keys, *self._keys]))


class TenantCipher:
    """Encrypts and decrypts one tenant's secrets."""

    def __init__(self, tenant_id: TenantId, key: bytes) -> None:
        self._tenant_id = tenant_id
        self._key = key
        self._cipher = AESGCM(key)

    def derive_key(self, purpose: str) -> bytes:
        """Return a key for another use than encryption. It outlasts a master key's rotation."""
        return hmac.digest(self._key, purpose.encode(), "sha256")

    def encrypt(self, plaintext: str, *, table: str, column: str, row: UUID) -> bytes:
        """Encrypt a value for one table, column and row."""
        return _encrypt(self._cipher, plaintext.encode(), self._associated_data(table, column, row))

    def decrypt(self, ciphertext: bytes, *, table: str, column: str, row: UUID) -> str:
        """Decrypt a value that `encrypt` encrypted.

        Raises:
            DecryptionFailed: it was altered, or encrypted for another table, column or row.
        """
        return _decrypt(
            self._cipher, ciphertext, self._associated_data(table, column, row)
        ).decode()

    def _associated_data(self, table: str, column: str, row: UUID) -> bytes:
        return f"{self._tenant_id}|{table}|{column}|{row}".encode()


def _unwrap(master_keys: list[bytes], tenant_id: TenantId, wrapped_key: bytes) -> bytes:
    for master_key in master_keys:
        with suppress(DecryptionFailed):
            return _decrypt(AESGCM(master_key), wrapped_key, _key_associated_data(tenant_id))
    raise DecryptionFailed


def _key_associated_data(tenant_id: TenantId) -> bytes:
    return f"{tenant_id}|tenants|wrapped_key".encode()


def _encrypt(cipher: AESGCM, plaintext: bytes, associated_data: bytes) -> bytes:
    nonce = os.urandom(_NONCE_BYTES)
    return _VERSION + nonce + cipher.encrypt(nonce, plaintext, associated_data)


def _decrypt(cipher: AESGCM, ciphertext: bytes, associated_data: bytes) -> bytes:
    version = ciphertext[:1]
    nonce = ciphertext[1 : 1 + _NONCE_BYTES]
    body = ciphertext[1 + _NONCE_BYTES :]
    if version != _VERSION or len(nonce) != _NONCE_BYTES:
        raise DecryptionFailed
    try:
        return cipher.decrypt(nonce, body, associated_data)
    except InvalidTag as error:
        raise DecryptionFailed from error
