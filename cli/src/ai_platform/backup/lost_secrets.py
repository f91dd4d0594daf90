"""Replacement of the secrets of a restored database whose master key is lost.

Each secret becomes a random value. Everything then decrypts, a provider refuses it like any wrong
key, and a webhook cannot be forged. What would call a shop's own servers with it is switched off.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Executable, Row, delete, func, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.backup.archive import Manifest
from ai_platform.backup.keys import Keys, decrypts, fingerprint
from ai_platform.errors import CommandFailed
from ai_platform.targets import key_ring
from commerce_agent.application.services.channels.secrets import API_KEY
from commerce_agent.application.services.custom_tools import SECRET_COLUMN
from commerce_agent.application.services.delivery.settings import KEY_COLUMN
from commerce_agent.application.tasks import EMAIL_TASK
from commerce_agent.domain.entities.channels.server_address import hosted_session_prefix
from commerce_agent.infrastructure.alerts.web_push import new_vapid_key
from commerce_agent.infrastructure.persistence.alerts.settings import VAPID_KEY
from commerce_agent.infrastructure.persistence.alerts.tables import (
    alert_senders,
    push_subscriptions,
)
from commerce_agent.infrastructure.persistence.payments.tables import payment_accounts
from commerce_agent.infrastructure.persistence.tables import webhook_endpoints, webhook_secrets
from commerce_agent.infrastructure.persistence.tenants.members import memberships
from gateway.infrastructure.persistence.tables import (
    api_keys,
    idempotency_keys,
    second_factors,
)
from llm_worker.infrastructure.persistence.tables import llm_configs
from shared.config.settings import WahaSettings
from shared.persistence.tables import bank_feeds, channels, dead_letters, tenants
from shared.security.crypto import TenantCipher
from shared.security.signatures import new_standard_secret

RANDOMISED: Final = (
    bank_feeds,
    channels,
    llm_configs,
    payment_accounts,
    webhook_endpoints,
    webhook_secrets,
)
"""The tables whose ``…_ciphertext`` columns get random values. Others are handled one by one."""

_ADVICE: Final = {
    "waha": "WhatsApp number {name}: switch it on, and enter its server's API key if asked",
    "whatsapp_cloud": "WhatsApp number {name}: enter Meta's access token and app secret, give "
    "Meta the new verify token, and switch it on",
    "model": "AI model {name} ({model}): enter its API key",
    "account": "Payment account {name}: enter its keys, and use it for new payments",
    "bank_feed": "Moota: enter a new API token under Automatic transfer check",
    "webhook": "Webhook to {url}: make a new secret, give it to the receiver, and switch it on",
    "callbacks": "Job callbacks: get a new secret from POST /v1/webhook-secret/rotate",
    "two_factor": "Two-step sign-in of {email}: it is OFF, so the password alone signs in",
    "push": "Alerts on the devices of {email}: turn them on",
    "api_key": "API key {name}: it is revoked, so make a new one",
}
_NUMBERS_OFF = update(channels).values(active=False, state="unknown", webhook_verified_at=None)
_ACCOUNTS = update(payment_accounts).where(payment_accounts.c.provider != "sandbox")
_MEMBERS = select(memberships).filter_by(active=True)
_AFFECTED: Final[dict[str, Executable]] = {
    "waha": _NUMBERS_OFF.filter_by(kind="waha").returning(channels),
    "whatsapp_cloud": _NUMBERS_OFF.filter_by(kind="whatsapp_cloud").returning(channels),
    "model": select(llm_configs).filter_by(active=True).where(llm_configs.c[API_KEY].is_not(None)),
    "account": _ACCOUNTS.values(active=False, is_default=False).returning(payment_accounts),
    "bank_feed": select(bank_feeds),
    "webhook": update(webhook_endpoints).values(active=False).returning(webhook_endpoints),
    "callbacks": select(webhook_secrets),
    "two_factor": _MEMBERS.join(second_factors).where(second_factors.c.confirmed_at.is_not(None)),
    "push": _MEMBERS.join(push_subscriptions),
    "api_key": update(api_keys)
    .filter_by(revoked_at=None)
    .values(revoked_at=func.platform_now())
    .returning(api_keys),
}
"""Statements that return the rows that each advice is about, and switch them off."""


def keys_for_lost_secrets(new: Keys, known: Sequence[Keys], manifest: Manifest) -> Keys:
    """Accept ``new`` in place of a master key that none of the ``known`` sources has.

    Raises:
        CommandFailed: the key is not lost, or there is no new one.
    """
    for each in known:
        if each.master_key and decrypts(each.master_key, manifest, each.previous_master_key):
            raise CommandFailed(
                f"The master key is not lost: the one from {each.source} fits. Nothing was "
                "changed. Set MASTER_KEY and API_KEY_PEPPER to those from there"
            )
    if new.master_key is None:
        raise CommandFailed("Set MASTER_KEY to the new installation's key. Nothing was changed")
    return replace(new, replaces_lost_key=True)


async def replace_lost_secrets(
    connection: AsyncConnection, keys: Keys, manifest: Manifest
) -> list[str]:
    """Run in the restore's transaction, on the newest schema. Return the lines of the report."""
    if not (keys.replaces_lost_key and keys.master_key):
        return []
    has_pepper = keys.pepper and fingerprint(keys.pepper) == manifest.pepper_fingerprint
    tasks = [
        (row["tenant_id"], _ADVICE[kind].format_map(row))
        for kind, statement in _AFFECTED.items()
        if not (kind == "api_key" and has_pepper)
        for row in (await connection.execute(statement)).mappings()
    ]
    for table in (second_factors, push_subscriptions):
        await connection.execute(delete(table))
    await connection.execute(delete(dead_letters).filter_by(kind=EMAIL_TASK))
    # the keys stay, so that a repeated request is told "outcome unknown" and does not act again
    await connection.execute(update(idempotency_keys).values(status=None, body=None))
    ring = key_ring(keys.master_key, None)
    names = dict[UUID | None, str]({None: "The operator"})
    for shop in (await connection.execute(select(tenants))).all():
        names[shop.id] = f"{shop.name} ({shop.slug})"
        wrapped = ring.new_wrapped_key(shop.id)
        cipher = ring.tenant(shop.id, wrapped)
        tasks += [(shop.id, task) for task in _replace_in_settings(shop, cipher)]
        changed = {"delivery": shop.delivery, "custom_tools": shop.custom_tools}
        row = update(tenants).filter_by(id=shop.id)
        await connection.execute(row.values(wrapped_key=wrapped, **changed))
        await _replace_in_tables(connection, shop, cipher)
    lines = [f"The secrets were dropped. The master key is now the one from {keys.source}."]
    for owner, name in names.items():
        if own := sorted({f"  - {task}." for tenant_id, task in tasks if tenant_id == owner}):
            lines += [f"{name} must set up again:", *own]
    return lines


def _replace_in_settings(shop: Row[Any], cipher: TenantCipher) -> Iterator[str]:
    """Change the secrets inside the row's JSON columns in place, and say what to enter."""
    if (account := shop.delivery.get("account")) and account["key_ciphertext"]:
        account["key_ciphertext"] = _random(cipher, shop.id, **KEY_COLUMN).hex()
        yield f"Courier account {account['provider']}: enter its API key"
    for tool in shop.custom_tools:
        tool.pop("previous_secret_ciphertext", None)
        header = " enter its header's value," if tool.pop("auth_ciphertext", None) else ""
        secret = _random(cipher, UUID(tool["id"]), **SECRET_COLUMN).hex()
        tool.update(secret_ciphertext=secret, previous_valid_until=None, active=False)
        yield f"AI tool {tool['name']}:{header} give its server a new secret, and switch it on"


async def _replace_in_tables(
    connection: AsyncConnection, shop: Row[Any], cipher: TenantCipher
) -> None:
    waha = WahaSettings()
    for table in RANDOMISED:
        key = table.c.get("id", table.c.tenant_id)
        rows = await connection.execute(select(table).filter_by(tenant_id=shop.id))
        for row in rows.mappings().all():
            values = {
                name: _random(cipher, row[key], table=table.name, column=name)
                for name, value in row.items()
                if name.endswith("_ciphertext") and value
            }
            is_hosted = row.get("session", "").startswith(hosted_session_prefix(shop.id))
            if is_hosted and waha.waha_api_key and row["base_url"] == waha.waha_server_url:
                own = waha.waha_api_key.get_secret_value()  # which the shop cannot know
                values[API_KEY] = cipher.encrypt(
                    own, table=table.name, column=API_KEY, row=row[key]
                )
            if values:
                await connection.execute(
                    update(table)
                    .where(table.c.tenant_id == shop.id, key == row[key])
                    .values(values)
                )
    private, public = new_vapid_key()
    ciphertext = cipher.encrypt(private, row=shop.id, **VAPID_KEY)
    sender = update(alert_senders).filter_by(tenant_id=shop.id)
    await connection.execute(
        sender.values(vapid_public_key=public, vapid_key_ciphertext=ciphertext)
    )


def _random(cipher: TenantCipher, row: UUID, *, table: str, column: str) -> bytes:
    return cipher.encrypt(new_standard_secret(), table=table, column=column, row=row)
