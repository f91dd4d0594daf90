"""The set-up link and the checklist in PostgreSQL."""

from datetime import timedelta

from sqlalchemy import text

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.persistence.tenants.repository import insert_tenant
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.ports.setup import SetupProgress
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

_REPLACE = text(
    "WITH earlier AS (DELETE FROM setup_links) INSERT INTO setup_links (digest, expires_at)"
    " VALUES (:digest, platform_now() + CAST(:lifetime AS interval))"
)
_VALID = "FROM setup_links WHERE digest = :digest AND expires_at > platform_now()"
_HAS_LINK = text(f"SELECT EXISTS (SELECT {_VALID})")
_USE = text(f"DELETE {_VALID}")
_HAS_SHOP = text("SELECT EXISTS (SELECT FROM tenants WHERE slug IS DISTINCT FROM :slug)")
_SLUGS = text("SELECT slug FROM tenants WHERE starts_with(slug, :prefix)")
_PROGRESS = text(
    """
    SELECT concat(t.profile->>'about', t.profile->>'address') <> '' AS profile,
           coalesce(t.profile->>'hours' <> '' OR t.service->'week' <> '[]', false) AS hours,
           coalesce((SELECT l.provider <> 'offline' FROM llm_configs l
                     WHERE l.name = t.llm_config_name AND l.active
                     ORDER BY l.tenant_id NULLS LAST, l.version DESC LIMIT 1), false) AS model,
           EXISTS (SELECT FROM products p WHERE p.tenant_id = t.id AND p.active) AS catalogue,
           EXISTS (SELECT FROM payment_accounts a WHERE a.tenant_id = t.id AND a.is_default
                   AND a.provider IN ('midtrans', 'xendit'))
               OR coalesce(t.payment_settings->'methods'
                           ?| ARRAY['bank_transfer', 'qris', 'cash', 'cod'], false) AS payment,
           EXISTS (SELECT FROM channels n
                   JOIN conversations c ON c.tenant_id = n.tenant_id AND c.channel_id = n.id
                   JOIN orders o ON o.tenant_id = c.tenant_id AND o.customer_id = c.customer_id
                   WHERE n.tenant_id = t.id AND n.kind = 'simulator' AND o.status IN
                         ('paid', 'processing', 'shipped', 'delivered', 'refunded')) AS test_order,
           EXISTS (SELECT FROM channels n WHERE n.tenant_id = t.id AND n.kind <> 'simulator'
                   AND n.active AND n.state = 'working') AS whatsapp
    FROM tenants t WHERE t.id = :tenant
    """
)


class SqlSetup:
    """Implements `SetupStore` and `SetupQueries`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def replace_link(self, digest: bytes, lifetime: timedelta) -> None:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            await connection.execute(_REPLACE, {"digest": digest, "lifetime": lifetime})

    async def has_link(self, digest: bytes) -> bool:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return bool(await connection.scalar(_HAS_LINK, {"digest": digest}))

    async def has_shop(self, *, besides: str | None) -> bool:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            return bool(await connection.scalar(_HAS_SHOP, {"slug": besides}))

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

    async def progress(self, tenant_id: TenantId) -> SetupProgress:
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(_PROGRESS, {"tenant": tenant_id})).mappings().one()
        return SetupProgress(**row)
