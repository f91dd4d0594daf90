"""SQL repository for the current tenant, and the registry that creates tenants."""

from collections.abc import Mapping
from datetime import time, timedelta
from typing import Any

from sqlalchemy import exists, insert, select, text
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.tenant import (
    RecoveryKeyShown,
    ShopProfile,
    SlugTaken,
    Tenant,
    TenantNotFound,
)
from commerce_agent.domain.value_objects.customers.contact import QuietHours, VipRule
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.domain.value_objects.orders.shipping_rule import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.pricing import Percent, TaxRule
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from commerce_agent.domain.value_objects.tenants.restore_review import RestoreReview
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.tenants.storefront import StorefrontSettings
from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    violated_constraint,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.follow_ups.repository import (
    follow_up_rules_row,
    to_follow_up_rules,
)
from commerce_agent.infrastructure.persistence.tenants.settings import (
    custom_tools_row,
    delivery_rules_row,
    payment_settings_row,
    service_row,
    to_custom_tools,
    to_delivery_rules,
    to_payment_settings,
    to_service,
)
from shared.kernel.demo import DEMO_SLUGS, SELF_TEST_SHOP
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole
from shared.persistence.mapping import from_row, from_stored, to_row, to_stored
from shared.persistence.tables import off_server_backup, saved_recovery_keys, tenants
from shared.persistence.unit_of_work import Transaction


class SqlTenantRepository(TenantStore):
    """The tenant that the transaction is bound to."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[Tenant] = IdentityMap(_to_row)

    async def get(self, tenant_id: TenantId) -> Tenant:
        if tenant_id != self._tenant_id:
            raise TenantNotFound
        known = self._identity_map.find(tenant_id)
        if known is not None:
            return known
        query = select(tenants).where(tenants.c.id == tenant_id)
        row = (await self._connection.execute(query)).mappings().one_or_none()
        if row is None:
            raise TenantNotFound
        return self._identity_map.load(to_tenant(row))

    async def is_ai_paused(self) -> bool:
        query = select(tenants.c.ai_paused_at).where(tenants.c.id == self._tenant_id)
        return await self._connection.scalar(query.with_for_update(read=True)) is not None

    async def flush(self) -> list[DomainEvent]:
        for tenant, changes, _ in self._identity_map.changed():
            await self._write_changes(tenants, tenant, changes)
        return self._identity_map.settle()


class SqlTenantRegistry:
    """Creates tenants.

    The row is inserted as the operator role, because the tenant does not exist yet. Its events are
    written as the tenant.
    """

    def __init__(self, database: Database) -> None:
        self._database = database

    async def add(self, tenant: Tenant) -> None:
        async with Transaction(self._database, tenant.id) as tx:
            await insert_tenant(tx, tenant)
            await tx.commit()


async def require_private_backups(connection: AsyncConnection) -> None:
    """Raise `RecoveryKeyShown` if an owner can open the backups. It needs the operator's role."""
    is_shown = exists(saved_recovery_keys.select()) & exists(off_server_backup.select())
    if await connection.scalar(select(is_shown)):
        raise RecoveryKeyShown


async def insert_tenant(tx: Transaction, tenant: Tenant) -> None:
    """Insert a tenant in a transaction bound to it. Raises `SlugTaken`, `RecoveryKeyShown`."""
    await tx.connection.execute(text(f"SET LOCAL ROLE {SystemRole.OPERATOR.value}"))
    if tenant.slug not in (*DEMO_SLUGS, SELF_TEST_SHOP):
        await require_private_backups(tx.connection)
    try:
        await tx.connection.execute(
            insert(tenants).values(id=tenant.id, version=tenant.version, **_to_row(tenant))
        )
    except IntegrityError as error:
        if violated_constraint(error) == "uq_tenants_slug":
            raise SlugTaken(slug=tenant.slug) from error
        raise
    await tx.connection.execute(text("SET LOCAL ROLE NONE"))
    tx.record(*tenant.pull_events())


def _to_row(tenant: Tenant) -> Row:
    return to_row(
        tenant,
        tenants,
        but=(
            "created_at",
            "deleting_since",
            "two_factor_required",
            "books_since",
            "net_sales_since",
            "restore_missing_since",
            "restored_at",
        ),
        profile=tenant.profile,
        selling=_selling_row(tenant.selling),
        tax=_tax_row(tenant.tax),
        payment_settings=payment_settings_row(tenant.payment_settings),
        service=service_row(tenant.service),
        delivery=delivery_rules_row(tenant.delivery),
        follow_up_rules=follow_up_rules_row(tenant.follow_ups),
        storefront=to_stored(StorefrontSettings, tenant.storefront),
        return_policy=tenant.return_policy,
        cost_rates=dict(tenant.cost_rates),
        earlier_cost_rates=dict(tenant.earlier_cost_rates),
        custom_tools=custom_tools_row(tenant.custom_tools),
        restore_reviewed_at=tenant.restore and tenant.restore.reviewed_at,
        restore_reviewed_by=tenant.restore and tenant.restore.reviewed_by,
    )


def _selling_row(rules: SellingRules) -> Row:
    shipping = rules.shipping
    return {
        "order_prefix": rules.order_prefix,
        "hold_minutes": rules.hold / timedelta(minutes=1),
        "most_per_line": rules.most_per_line,
        "most_holds": rules.most_holds,
        "shipping": {
            "flat_fee": shipping.flat_fee or 0,
            "free_by_choice": shipping.flat_fee == 0,
            "tiers": [
                [tier.kilometres, tier.fee, *(() if tier.free_from is None else (tier.free_from,))]
                for tier in shipping.tiers
            ],
            "origin": [shipping.origin.latitude, shipping.origin.longitude]
            if shipping.origin
            else None,
            "free_from": shipping.free_from,
            "pick_up": shipping.pick_up,
            "service_fee": shipping.service_fee,
            "delivers": shipping.delivers,
        },
        "remind_minutes": rules.remind_before / timedelta(minutes=1),
        "quiet_hours": [rules.quiet_hours.begins.isoformat(), rules.quiet_hours.ends.isoformat()],
        "vip": {"orders": rules.vip.orders, "spent": rules.vip.spent},
        **({} if rules.low_stock_at is None else {"low_stock_at": rules.low_stock_at}),
        **({} if rules.counts_stock is None else {"counts_stock": rules.counts_stock}),
    }


def to_selling(stored: Mapping[str, Any]) -> SellingRules:
    """Parse stored selling rules. An empty value means the defaults."""
    if not stored:
        return SellingRules()
    shipping = stored["shipping"]
    return SellingRules(
        order_prefix=stored["order_prefix"],
        hold=timedelta(minutes=stored["hold_minutes"]),
        most_per_line=stored["most_per_line"],
        most_holds=stored["most_holds"],
        low_stock_at=stored.get("low_stock_at"),
        counts_stock=stored.get("counts_stock"),
        shipping=ShippingRule(
            flat_fee=shipping["flat_fee"] or (0 if shipping["free_by_choice"] else None),
            tiers=tuple(DistanceTier(*tier) for tier in shipping["tiers"]),
            origin=Location(*shipping["origin"]) if shipping["origin"] else None,
            free_from=shipping["free_from"],
            pick_up=shipping["pick_up"],
            service_fee=shipping["service_fee"],
            delivers=shipping["delivers"],
        ),
        remind_before=timedelta(minutes=stored["remind_minutes"]),
        quiet_hours=QuietHours(*map(time.fromisoformat, stored["quiet_hours"])),
        vip=VipRule(**stored["vip"]),
    )


def _tax_row(rule: TaxRule) -> Row:
    return {
        "name": rule.name,
        "basis_points": rule.rate.basis_points,
        "service_basis_points": rule.service_rate.basis_points,
        "included": rule.included,
    }


def _to_tax(stored: Mapping[str, Any]) -> TaxRule:
    if not stored:
        return TaxRule()
    return TaxRule(
        name=stored["name"],
        rate=Percent(stored["basis_points"]),
        service_rate=Percent(stored["service_basis_points"]),
        included=stored["included"],
    )


def to_restore(row: Mapping[Any, Any]) -> RestoreReview | None:
    if row.get("restored_at") is None:
        return None
    return RestoreReview(
        missing_since=row["restore_missing_since"],
        restored_at=row["restored_at"],
        reviewed_at=row["restore_reviewed_at"],
        reviewed_by=row["restore_reviewed_by"],
    )


def to_tenant(row: Mapping[Any, Any]) -> Tenant:
    """Build a tenant from its row."""
    return from_row(
        Tenant,
        row,
        is_being_deleted=row.get("deleting_since") is not None,
        profile=from_stored(ShopProfile, row["profile"]),
        selling=to_selling(row["selling"]),
        tax=_to_tax(row["tax"]),
        payment_settings=to_payment_settings(row["payment_settings"]),
        service=to_service(row["service"]),
        delivery=to_delivery_rules(row["delivery"]),
        follow_ups=to_follow_up_rules(row["follow_up_rules"]),
        storefront=from_stored(StorefrontSettings, row["storefront"]),
        return_policy=ReturnPolicy(**row["return_policy"]),
        custom_tools=to_custom_tools(row["custom_tools"]),
        restore=to_restore(row),
        agent_rights=frozenset(right for right in Right if right in row["agent_rights"]),
    )
