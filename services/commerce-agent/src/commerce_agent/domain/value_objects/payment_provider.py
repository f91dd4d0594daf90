"""Supported payment providers."""

from enum import StrEnum


class PaymentProvider(StrEnum):
    """A payment provider. The values appear in URLs and in the inbox table."""

    MIDTRANS = "midtrans"
    XENDIT = "xendit"
    SANDBOX = "sandbox"
    """The built-in test provider, with a checkout page and no real money."""

    def moves_money(self, key: str) -> bool | None:
        """Check by its prefix whether a key is a production key; ``None`` if undecidable."""
        if key.startswith(_TEST_KEYS.get(self, ())):
            return False
        return True if key.startswith(_LIVE_KEYS.get(self, ())) else None


_TEST_KEYS = {
    PaymentProvider.MIDTRANS: ("SB-Mid-",),
    PaymentProvider.XENDIT: ("xnd_development_",),
}
_LIVE_KEYS = {PaymentProvider.XENDIT: ("xnd_production_",)}
"""Some Midtrans test keys share the production prefix, so only its server can tell."""
