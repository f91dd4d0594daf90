"""Alerts to a shop's members: their kinds, a member's choices and a browser's subscription."""

import base64
from dataclasses import dataclass, field
from enum import StrEnum

from cryptography.hazmat.primitives.asymmetric import ec

from commerce_agent.domain.value_objects.customers.phone import Phone
from shared.health.problems import ProblemKind
from shared.kernel.errors import Invalid
from shared.security.addresses import is_plain_url

_AUTH_BYTES = 16


class BadPushSubscription(Invalid):
    code = "bad_push_subscription"
    message = "The push subscription is not valid."


class AlertKind(StrEnum):
    NEEDS_PERSON = "needs_person"
    """A chat was handed over or needs attention, or other work has opened or is overdue."""
    CUSTOMER_REPLY = "customer_reply"
    """A customer began to wait in a chat that staff answer, or while the shop's AI is paused."""
    ASSIGNED = "assigned"
    MENTIONED = "mentioned"
    ORDER_PAID = "order_paid"
    DISCONNECTED = "disconnected"
    PAYMENT_PROOF = "payment_proof"
    CASH_ORDER = "cash_order"
    """A cash or COD order was placed. No payment announces it."""
    BROADCAST_STOPPED = "broadcast_stopped"
    """A broadcast paused itself."""
    PART_PAID = "part_paid"
    REST_OVERDUE = "rest_overdue"
    LOW_STOCK = "low_stock"
    BACKUP_FAILED = "backup_failed"
    """The server's backups fail, or none is kept elsewhere."""
    SERVER_PROBLEM = "server_problem"
    """A stalled worker, a nearly full disk, an old release, or a failing outside service."""

    @classmethod
    def of(cls, problem: ProblemKind) -> AlertKind:
        if problem in (
            ProblemKind.BACKUP_FAILED,
            ProblemKind.COPY_FAILED,
            ProblemKind.COPY_RETRYING,
            ProblemKind.NO_COPY,
            ProblemKind.MEDIA_MISSING,
        ):
            return cls.BACKUP_FAILED
        return cls.DISCONNECTED if problem.is_about_number else cls.SERVER_PROBLEM


@dataclass(frozen=True, slots=True, kw_only=True)
class AlertPreferences:
    """What one member is alerted to. It applies to all of their devices and to ``phone``."""

    kinds: frozenset[AlertKind] = frozenset(AlertKind)
    phone: Phone | None = None
    """The member's own WhatsApp number."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PushSubscription:
    """A browser's push address and encryption keys (RFC 8291). Raises `BadPushSubscription`."""

    endpoint: str = field(repr=False)
    p256dh: str = field(repr=False)
    auth: str = field(repr=False)

    def __post_init__(self) -> None:
        if not is_plain_url(self.endpoint):
            raise BadPushSubscription("endpoint must be an https URL", field="endpoint")
        try:
            ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), _decode(self.p256dh, 65))
        except ValueError as error:
            detail = "p256dh must be a P-256 public key in base64url"
            raise BadPushSubscription(detail, field="p256dh") from error
        try:
            _decode(self.auth, _AUTH_BYTES)
        except ValueError as error:
            raise BadPushSubscription("auth must be 16 bytes in base64url", field="auth") from error


def _decode(text: str, size: int) -> bytes:
    # Clients send both alphabets, with and without padding.
    standard = text.rstrip("=").replace("-", "+").replace("_", "/")
    raw = base64.b64decode(standard, padded=False, validate=True)
    if len(raw) != size:
        raise ValueError(f"expected {size} bytes")
    return raw
