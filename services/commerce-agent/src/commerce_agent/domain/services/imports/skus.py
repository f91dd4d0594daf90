"""SKUs for rows that have none."""

import hashlib
import re
import unicodedata
from typing import Final

_MAX_LENGTH: Final = 64
_HASH_LENGTH: Final = 6
_SPACING: Final = re.compile(r"(?:\s+/\s+|[\s-])+")


def make_sku(product: str, variant: str = "") -> str:
    """Derive a stable SKU from names: ``ES-TEH``, or ``ES-TEH.JUMBO`` with a variant.

    Case and spacing do not matter. If anything else is lost, a hash keeps different names apart.
    """
    parts = [
        _SPACING.sub("-", unicodedata.normalize("NFKD", name).upper()).strip("-")
        for name in (product, variant)
        if name
    ]
    plain = [
        re.sub(r"[^A-Z0-9]+", "-", part.encode("ascii", "ignore").decode()).strip("-")
        for part in parts
    ]
    sku = ".".join(filter(None, plain))
    if plain == parts and all(plain) and len(sku) <= _MAX_LENGTH:
        return sku
    digest = hashlib.sha256("\n".join(parts).encode()).hexdigest()[:_HASH_LENGTH].upper()
    return f"{sku[: _MAX_LENGTH - _HASH_LENGTH - 1]}-{digest}".lstrip("-")
