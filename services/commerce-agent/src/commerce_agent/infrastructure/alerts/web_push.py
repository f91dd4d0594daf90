"""Web Push requests: encrypted for one browser (RFC 8291) and signed with VAPID (RFC 8292).

`pywebpush` only builds the request. The platform's guarded HTTP client sends it, because the
endpoint is a URL that a user supplied.
"""

import time
from base64 import urlsafe_b64encode
from datetime import timedelta
from urllib.parse import urlsplit

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
lazy from py_vapid import Vapid
lazy from pywebpush import WebPusher

from commerce_agent.domain.value_objects.alert import PushSubscription

_TIME_TO_LIVE = timedelta(hours=12)
"""How long the push service holds an alert for a device that is offline."""
_TOKEN_LIFETIME = timedelta(hours=1)


def new_vapid_key() -> tuple[str, str]:
    """Generate a key pair in base64url: the private key, and the public key that browsers take."""
    key = ec.generate_private_key(ec.SECP256R1())
    private = key.private_numbers().private_value.to_bytes(32, "big")
    public = key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
    return _encode(private), _encode(public)


def push_request(
    subscription: PushSubscription, content: bytes, *, vapid_key: str, contact: str
) -> tuple[dict[str, str], bytes]:
    """Return the headers and the body. ``contact`` is a URL that identifies the sender."""
    keys = {"p256dh": subscription.p256dh, "auth": subscription.auth}
    body = WebPusher({"endpoint": subscription.endpoint, "keys": keys}).encode(content)["body"]
    endpoint = urlsplit(subscription.endpoint)
    claims = {
        "aud": f"{endpoint.scheme}://{endpoint.netloc}",
        "exp": int(time.time() + _TOKEN_LIFETIME.total_seconds()),
        "sub": contact,
    }
    signer = Vapid.from_string(vapid_key)
    signer.conf["no-strict"] = True  # its check of `sub` rejects valid URLs, such as with a port
    headers = {
        "authorization": signer.sign(claims)["Authorization"],
        "content-encoding": "aes128gcm",
        "content-type": "application/octet-stream",
        "ttl": str(int(_TIME_TO_LIVE.total_seconds())),
        "urgency": "high",
    }
    return headers, body


def _encode(raw: bytes) -> str:
    return urlsafe_b64encode(raw).rstrip(b"=").decode()
