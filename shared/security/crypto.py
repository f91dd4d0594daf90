"""Encrypt secrets at rest with AES-256-GCM, using per-tenant keys wrapped by the master key.

The tenant, table, column and row are authenticated as associated data, so a ciphertext that is
copied elsewhere does not decrypt. Nonces are 96 random bits (NIST SP 800-38D).
"""

import base64
import binascii
import os
from uuid import UUID

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from pydantic import SecretStr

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


def read_secret_key(value: SecretStr, name: str) -> bytes:
    """Decode a configured base64 key.

    Raises:
        WeakKey: it is not 32 bytes in base64. The message includes ``name`` but not the value.
    """
    try:
        key = base64.b64decode(value.get_secret_value(), validate=True)
    except (binascii.Error, ValueError):
        key = b""
    if len(key) != _KEY_BYTES:
        raise WeakKey(f"{name} must be {_KEY_BYTES} random bytes in base64")
    return key


class KeyRing:
    """Holds the master key, which wraps and unwraps the tenants' keys."""

    def __init__(self, master_key: SecretStr) -> None:
        self._master = AESGCM(read_secret_key(master_key, "MASTER_KEY"))

    def new_wrapped_key(self, tenant_id: TenantId) -> bytes:
        """Generate a tenant key and return it encrypted with the master key."""
        return _encrypt(self._master, os.urandom(_KEY_BYTES), _key_associated_data(tenant_id))

    def tenant(self, tenant_id: TenantId, wrapped_key: bytes) -> "TenantCipher":
        """Unwrap a tenant's key and return its cipher.

        Raises:
            DecryptionFailed: it was wrapped by another master key, or for another tenant.
        """
        return TenantCipher(
            tenant_id, _decrypt(self._master, wrapped_key, _key_associated_data(tenant_id))
        )


class TenantCipher:
    """Encrypts and decrypts one tenant's secrets."""

    def __init__(self, tenant_id: TenantId, key: bytes) -> None:
        self._tenant_id = tenant_id
        self._cipher = AESGCM(key)

    def seal(self, plaintext: str, *, table: str, column: str, row: UUID) -> bytes:
        """Encrypt a value for one table, column and row."""
        return _encrypt(self._cipher, plaintext.encode(), self._associated_data(table, column, row))

    def open(self, ciphertext: bytes, *, table: str, column: str, row: UUID) -> str:
        """Decrypt a value that `seal` encrypted.

        Raises:
            DecryptionFailed: it was altered, or encrypted for another table, column or row.
        """
        return _decrypt(
            self._cipher, ciphertext, self._associated_data(table, column, row)
        ).decode()

    def _associated_data(self, table: str, column: str, row: UUID) -> bytes:
        return f"{self._tenant_id}|{table}|{column}|{row}".encode()


def _key_associated_data(tenant_id: TenantId) -> bytes:
    return f"{tenant_id}|tenants|wrapped_key".encode()


def _encrypt(cipher: AESGCM, plaintext: bytes, associated_data: bytes) -> bytes:
    nonce = os.urandom(_NONCE_BYTES)
    return _VERSION + nonce + cipher.encrypt(nonce, plaintext, associated_data)


def _decrypt(cipher: AESGCM, ciphertext: bytes, associated_data: bytes) -> bytes:
    version, nonce, body = (
        ciphertext[:1],
        ciphertext[1 : 1 + _NONCE_BYTES],
        ciphertext[1 + _NONCE_BYTES :],
    )
    if version != _VERSION or len(nonce) != _NONCE_BYTES:
        raise DecryptionFailed
    try:
        return cipher.decrypt(nonce, body, associated_data)
    except InvalidTag as error:
        raise DecryptionFailed from error
