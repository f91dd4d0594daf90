"""Build the WAHA session configuration that sends the needed events to the gateway."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any, Final

from pydantic import SecretStr

from shared.channels.json_fields import as_dict, dig
from shared.kernel.ids import TenantId

EVENTS: Final = (
    "message.any",
    "message.ack",
    "message.reaction",
    "message.edited",
    "message.revoked",
    "session.status",
)
"""The subscribed events. ``message`` is left out because ``message.any`` includes it."""

ENGINE_EVENT: Final = "engine.event"
"""The engine's raw events. Only there does GOWS report bans, and messages that it cannot read.

Other engines are not asked for them, because theirs include whole chat histories.
"""

_EVERYTHING: Final = "*"
"""It does not include `ENGINE_EVENT`."""

_RETRIES: Final = MappingProxyType({"policy": "exponential", "delaySeconds": 2, "attempts": 5})
"""Retries after 4, 8, 16, 32 and 64 seconds.

WAHA holds about 17 KB for each failed attempt until its webhook ends, so more would fill its
memory. They outlast a downtime that the platform does not notice; the history repairs any other.
"""

_DEFAULTS: Final = MappingProxyType(
    {
        # the platform handles only one-to-one chats; see also `config_for_mode`
        "ignore": {"status": True, "groups": True, "channels": True, "broadcast": True},
        # Repairing a gap needs the history. NOWEB copies at least three months of it. GOWS has
        # no limit per session, only the server's WAHA_GOWS_DEVICE_HISTORY_SYNC_* variables.
        "noweb": {"markOnline": True, "store": {"enabled": True, "fullSync": False}},
        "gows": {"storage": {"messages": True, "chats": True, "groups": False, "labels": False}},
    }
)


@dataclass(frozen=True, slots=True)
class WebhookTarget:
    """The URL that receives a session's events, and the secret that signs them."""

    url: str
    secret: SecretStr


def new_config(target: WebhookTarget) -> dict[str, Any]:
    """Build the configuration of a new session."""
    return {**_DEFAULTS, "webhooks": [_webhook({}, target)]}


def config_with_webhook(present: Mapping[str, Any], target: WebhookTarget) -> dict[str, Any] | None:
    """Add or repair the platform's webhook in a configuration. Return ``None`` if it is correct.

    All other settings are preserved, because WAHA replaces a configuration as a whole. A webhook
    with the same ids on another host is the platform's own, from an earlier base URL. Defaults are
    filled in only if the session has no other webhooks.
    """
    webhooks = _list(present.get("webhooks"))
    own_webhooks = [webhook for webhook in webhooks if _is_ours(webhook, target)]
    if len(own_webhooks) == 1 and _delivers(own_webhooks[0], target):
        return None
    others = [webhook for webhook in webhooks if not _is_ours(webhook, target)]
    existing = {key: value for key, value in present.items() if value is not None}
    defaults: Mapping[str, Any] = {} if others else _DEFAULTS
    return {
        **defaults,
        **existing,
        "webhooks": [*others, _webhook(own_webhooks[0] if own_webhooks else {}, target)],
    }


def config_with_needed_events(
    present: Mapping[str, Any], *, engine: str | None, tenant_id: TenantId
) -> dict[str, Any] | None:
    """Give the shop's webhooks the events that it needs and no others, and few retries.

    Returns ``None`` if they have them. A session that is stopped names no ``engine``.
    """

    def corrected(webhook: Any) -> Any:
        if not _is_of_shop(webhook, tenant_id):
            return webhook
        events = [str(each) for each in _list(webhook.get("events"))]
        needs_engine_event = engine == "GOWS" if engine else ENGINE_EVENT in events
        wanted = [*EVENTS, ENGINE_EVENT] if needs_engine_event else [*EVENTS]
        retries = {name: dig(webhook, "retries", name) for name in _RETRIES}
        if set(events) == set(wanted) and retries == _RETRIES:
            return webhook
        return {**webhook, "events": wanted, "retries": dict(_RETRIES)}

    webhooks = list(_list(present.get("webhooks")))
    wanted = [corrected(webhook) for webhook in webhooks]
    return None if wanted == webhooks else {**present, "webhooks": wanted}


def serves_others(config: Mapping[str, Any], tenant_id: TenantId) -> bool:
    """Check whether a session also sends its events to another program or shop."""
    return not all(_is_of_shop(each, tenant_id) for each in _list(config.get("webhooks")))


def config_staying_offline(
    present: Mapping[str, Any], *, engine: str | None
) -> dict[str, Any] | None:
    """Keep NOWEB from going online when it connects. Return ``None`` if nothing has to change."""
    noweb = as_dict(present.get("noweb"))
    if engine != "NOWEB" or noweb.get("markOnline") is False:
        return None
    return {**present, "noweb": {**noweb, "markOnline": False}}


def config_for_mode(present: Mapping[str, Any], *, engine: str | None) -> dict[str, Any] | None:
    """Stay offline and receive broadcast lists. Return ``None`` if nothing has to change."""
    offline = config_staying_offline(present, engine=engine)
    ignore = as_dict(present.get("ignore"))
    if not ignore.get("broadcast"):
        return offline
    return {**(offline or present), "ignore": {**ignore, "broadcast": False}}


def _is_of_shop(webhook: Any, tenant_id: TenantId) -> bool:
    return f"/webhook/whatsapp/{tenant_id}" in str(dig(webhook, "url"))


def _is_ours(webhook: Any, target: WebhookTarget) -> bool:
    """Check whether a webhook's URL ends with the target's tenant and channel ids."""
    url = dig(webhook, "url")
    return isinstance(url, str) and _ids(url) == _ids(target.url)


def _ids(url: str) -> list[str]:
    return url.rstrip("/").split("/")[-2:]


def _delivers(webhook: Any, target: WebhookTarget) -> bool:
    events = _list(dig(webhook, "events"))
    return (
        dig(webhook, "url") == target.url
        and (_EVERYTHING in events or set(EVENTS) <= set(map(str, events)))
        and dig(webhook, "hmac", "key") == target.secret.get_secret_value()
    )


def _webhook(present: Any, target: WebhookTarget) -> dict[str, Any]:
    existing = {key: value for key, value in as_dict(present).items() if value is not None}
    events = [event for event in _list(existing.get("events")) if event not in EVENTS]
    return {
        "retries": dict(_RETRIES),
        **existing,
        "url": target.url,
        "events": [*EVENTS, *events],
        "hmac": {"key": target.secret.get_secret_value()},
    }


def _list(value: Any) -> Sequence[Any]:
    return value if isinstance(value, list) else ()
