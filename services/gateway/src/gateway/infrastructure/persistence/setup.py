"""The set-up link and the checklist in PostgreSQL."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from sqlalchemy import exists, func, select, text
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.channels.channel import PLAYGROUND_SESSION, Channel
from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.delivery.routes import chosen_charge
from commerce_agent.domain.value_objects.order_status import EVER_PAID_STATUSES
from commerce_agent.infrastructure.persistence.tenants.repository import (
    insert_tenant,
    require_private_backups,
    to_selling,
)
from commerce_agent.infrastructure.persistence.tenants.settings import to_delivery_rules
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.work.chats import IS_SHOP_ASSISTED
from gateway.application.ports.setup import DemoParts, SetupProgress
from gateway.domain.value_objects.features import ShopFacts, hidden_features
from gateway.infrastructure.persistence.shop_facts import load_shop_facts
from gateway.infrastructure.persistence.tables import setup_links
from llm_worker.infrastructure.persistence.llm_config_repository import model_in_effect_sql
from shared.health.alert_routes import HAS_ALERT_ROUTE_SQL
from shared.kernel.demo import SELF_TEST_SHOP
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.metadata import sql_list
from shared.persistence.tables import off_server_backup, saved_recovery_keys
from shared.persistence.unit_of_work import Transaction

_ADD = text(
    """
    WITH earlier AS (
        DELETE FROM setup_links
        WHERE is_replaceable AND :is_replaceable OR expires_at <= platform_now())
    INSERT INTO setup_links (digest, expires_at, is_replaceable)
    VALUES (:digest, platform_now() + CAST(:lifetime AS interval), :is_replaceable)
    """
)
_REVOKE = text(
    "WITH gone AS (DELETE FROM setup_links RETURNING expires_at)"
    " SELECT count(*) FROM gone WHERE expires_at > platform_now()"
)
_VALID = "FROM setup_links WHERE digest = :digest AND expires_at > platform_now()"
_HAS_LINK = text(f"SELECT EXISTS (SELECT {_VALID})")
_USE = text(f"DELETE {_VALID}")
_HAS_SHOP = text("SELECT EXISTS (SELECT FROM tenants WHERE slug <> ALL(:slugs))")
_SLUGS = text("SELECT slug FROM tenants WHERE starts_with(slug, :prefix)")
_MODEL_PROVIDER = f"(SELECT provider FROM ({model_in_effect_sql('t.llm_config_name')}) model)"  # noqa: S608
_MANUAL_METHODS = "ARRAY['bank_transfer', 'qris', 'cash', 'cod']"
# Real customers get the built-in sandbox only if it was asked for, and not `was_made_by_setup`.
_PLAY_MONEY = f"""
    (NOT coalesce(t.payment_settings->'methods' <@ to_jsonb({_MANUAL_METHODS}), false) AND EXISTS (
        SELECT FROM payment_accounts a
        WHERE a.tenant_id = t.id AND a.is_default AND NOT a.is_production AND NOT a.simulated_only
          AND (a.provider <> 'sandbox' OR NOT EXISTS (
              SELECT FROM channels n
              WHERE n.tenant_id = t.id AND n.is_test AND n.session <> '{PLAYGROUND_SESSION}'))))
"""  # noqa: S608 - constants
_SHIPPING = f"t.selling, t.delivery, {IS_SHOP_ASSISTED} AS is_assisted"
"""An owner who answers all chats agrees each fee there, and the AI quotes none."""
_DEMO_PARTS = text(
    f"""
    SELECT coalesce({_MODEL_PROVIDER} = 'offline', false) AS demo_model,
           {_PLAY_MONEY} AS play_money, {_SHIPPING}
    FROM tenants t WHERE t.id = :tenant
    """  # noqa: S608 - constants
)
_PROGRESS = text(
    f"""
    SELECT concat(t.profile->>'about', t.profile->>'address') <> '' AS profile,
           coalesce(t.profile->>'hours' <> '' OR t.service->'week' <> '[]', false) AS hours,
           coalesce({_MODEL_PROVIDER} <> 'offline', false) AS model,
           EXISTS (SELECT FROM products p WHERE p.tenant_id = t.id AND p.active) AS catalogue,
           (EXISTS (SELECT FROM payment_accounts a WHERE a.tenant_id = t.id AND a.is_default
                    AND a.is_production)
               OR coalesce(t.payment_settings->'methods' ?| {_MANUAL_METHODS}, false))
               AND NOT {_PLAY_MONEY} AS payment,
           EXISTS (SELECT FROM channels n
                   JOIN conversations c ON c.tenant_id = n.tenant_id AND c.channel_id = n.id
                   JOIN orders o ON o.tenant_id = c.tenant_id AND o.customer_id = c.customer_id
                   WHERE n.tenant_id = t.id AND n.kind = 'simulator' AND (o.paid > 0
                       OR o.status IN ({sql_list(EVER_PAID_STATUSES)}))) AS test_order,
           EXISTS (SELECT FROM knowledge_entries k WHERE k.tenant_id = t.id AND k.text <> '')
               AS knowledge,
           EXISTS (SELECT FROM memberships m
                   WHERE m.tenant_id = t.id AND m.active AND m.role <> 'agent' AND m.id IN (
                       SELECT member_id FROM push_subscriptions UNION ALL
                       SELECT member_id FROM alert_preferences WHERE phone IS NOT NULL)) AS alerts,
           {HAS_ALERT_ROUTE_SQL} AS alert_route,
           EXISTS (SELECT FROM channels n WHERE n.tenant_id = t.id AND n.kind <> 'simulator'
                   AND n.active AND n.state = 'working') AS whatsapp,
           {_SHIPPING}
    FROM tenants t WHERE t.id = :tenant
    """  # noqa: S608 - constants
)


class SqlSetup:
    """Implements `SetupStore`, and reads the checklist."""

    def __init__(self, database: Database, *, sends_email: bool = False) -> None:
        self._database = database
        self._sends_email = sends_email

    async def add_link(self, digest: bytes, lifetime: timedelta) -> None:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            await require_private_backups(connection)
        await self._add(digest=digest, lifetime=lifetime, is_replaceable=False)

    async def replace_link(self, digest: bytes, lifetime: timedelta) -> None:
        await self._add(digest=digest, lifetime=lifetime, is_replaceable=True)

    async def _add(self, **values: object) -> None:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            await connection.execute(_ADD, values)

    async def revoke_links(self) -> int:
        """End every unused link, and return their number."""
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return int(await connection.scalar(_REVOKE))

    async def has_link(self, digest: bytes) -> bool:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return bool(await connection.scalar(_HAS_LINK, {"digest": digest}))

    async def has_shop(self, *, besides: str | tuple[str, ...] | None) -> bool:
        slugs = [besides] if isinstance(besides, str) else list(besides or ())
        slugs.append(SELF_TEST_SHOP)
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return bool(await connection.scalar(_HAS_SHOP, {"slugs": slugs}))

    async def may_show_recovery_key(self, digest: bytes) -> bool:
        is_saved = exists().where(
            saved_recovery_keys.c.digest == digest, saved_recovery_keys.c.is_saved
        )
        awaits_shop = exists().where(
            ~setup_links.c.is_replaceable, setup_links.c.expires_at > func.platform_now()
        )
        query = select(off_server_backup.c.id).where(~is_saved, ~awaits_shop)
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return bool(await connection.scalar(query))

    async def record_recovery_key(
        self, tenant_id: TenantId, digest: bytes, *, is_saved: bool
    ) -> None:
        action = "recovery_key.saved" if is_saved else "recovery_key.viewed"
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(
                insert(saved_recovery_keys)
                .values(digest=digest, is_saved=is_saved)
                .on_conflict_do_update(index_elements=["digest"], set_={"is_saved": is_saved})
            )
            await tx.connection.execute(
                select(func.audit_write(tenant_id, action, None, "", text("'{}'")))
            )
            await tx.commit()

    async def slugs_like(self, prefix: str) -> set[str]:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return set(await connection.scalars(_SLUGS, {"prefix": prefix}))

    async def open_shop(
        self, digest: bytes, tenant: Tenant, owner: Member, simulator: Channel
    ) -> bool:
        async with Transaction(self._database, tenant.id) as tx:
            await tx.connection.execute(text(f"SET LOCAL ROLE {SystemRole.OPERATOR.value}"))
            # of concurrent uses, the later ones wait for this row and then find it gone
            if not (await tx.connection.execute(_USE, {"digest": digest})).rowcount:
                return False
            await insert_tenant(tx, tenant)
            uow = SqlUnitOfWork.joining(tx)
            uow.members.add(owner)
            uow.channels.add(simulator)
            await uow.flush()
            await tx.commit()
        return True

    async def demo_parts(self, tenant_id: TenantId) -> DemoParts:
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(_DEMO_PARTS, {"tenant": tenant_id})).mappings().one()
        has_fees = row["is_assisted"] or _has_chosen_shipping(row)
        return DemoParts(**_flags(row), lacks_delivery_fee=not has_fees)

    async def shop_facts(self, tenant_id: TenantId) -> ShopFacts:
        async with Transaction(self._database, tenant_id) as tx:
            return await load_shop_facts(tx.connection, tenant_id)

    async def unused_features(self, tenant_id: TenantId) -> frozenset[str]:
        """Name the optional features that the shop has not started, as the menu names them."""
        return hidden_features(await self.shop_facts(tenant_id))

    async def progress(
        self, tenant_id: TenantId, *, counts_agreed_fees: bool = True
    ) -> SetupProgress:
        """With ``counts_agreed_fees``, an owner who answers all chats needs no shipping fee."""
        values = {"tenant": tenant_id, "sends_email": self._sends_email}
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(_PROGRESS, values)).mappings().one()
        shipping = (counts_agreed_fees and row["is_assisted"]) or _has_chosen_shipping(row)
        return SetupProgress(**_flags(row), shipping=shipping)


def _flags(row: Mapping[Any, Any]) -> dict[str, bool]:
    flags = {name: value for name, value in row.items() if isinstance(value, bool)}
    del flags["is_assisted"]
    return flags


def _has_chosen_shipping(row: Mapping[Any, Any]) -> bool:
    basic = to_selling(row["selling"]).shipping
    return chosen_charge(to_delivery_rules(row["delivery"]), basic) is not None
