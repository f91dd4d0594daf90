"""Create a shop together with its owner and first API key; list, suspend and review shops."""

from dataclasses import dataclass, field
from functools import partial

from ai_platform.errors import CommandFailed
from ai_platform.targets import Target
from commerce_agent.application.queries.page import all_pages
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.restore_review import RestoreReviewService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.member import normalize_email
from commerce_agent.domain.entities.tenant import SlugTaken
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.domain.value_objects.text import line
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.auth.api_keys import ApiKeyService
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.staff import StaffService
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import check_password
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.staff import SqlAccounts
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.security.crypto import read_secret_key


@dataclass(frozen=True, slots=True, kw_only=True)
class NewShop:
    slug: str
    name: str
    owner_email: str
    owner_name: str
    password: str = field(repr=False)
    currency: str
    timezone: str
    language: str
    model: str


async def create_shop(target: Target, shop: NewShop) -> tuple[TenantId, str]:
    """Return the new shop's id and its API key, which has every scope.

    All input is checked before the first write, so a typing error leaves no shop without an owner.

    Raises:
        CommandFailed: the slug is taken, or the model does not exist.
        Invalid: a field is not valid.
    """
    normalize_email(shop.owner_email)
    check_password(shop.password)
    line(shop.owner_name, field="owner name", max_length=limits.MEMBER_NAME)
    key_ring = target.key_ring()
    pepper = target.api_key_pepper()
    read_secret_key(pepper, "API_KEY_PEPPER")
    async with target.open() as database:
        await _check_model(database, shop.model)
        uow = partial(SqlUnitOfWork, database)
        try:
            tenant = await TenantService(
                uow, SqlTenantRegistry(database), key_ring, utc_now
            ).create(
                slug=shop.slug,
                name=shop.name,
                currency=shop.currency,
                timezone=shop.timezone,
                language=shop.language,
                llm_config_name=shop.model,
            )
        except SlugTaken as error:
            raise CommandFailed(
                f"A shop called {shop.slug} already exists. Choose another slug, or give that shop "
                "an owner with `users add` and a key with `keys create`."
            ) from error
        await StaffService(uow, SqlAccounts(database), Passwords()).add(
            tenant.id,
            email=shop.owner_email,
            name=shop.owner_name,
            password=shop.password,
            role=Role.OWNER,
        )
        keys = ApiKeyService(SqlApiKeyStore(database), pepper)
        return tenant.id, await keys.create(tenant.id, "owner", [Scope.ALL])


async def list_shops(target: Target) -> list[TenantRow]:
    """Return all shops, oldest first."""
    async with target.open() as database:
        return [shop async for page in all_pages(SqlTenantQueries(database).list) for shop in page]


async def set_suspended(target: Target, slug_or_id: str, *, suspended: bool) -> str:
    """Suspend or resume a shop, and return its slug."""
    async with target.open() as database:
        shop = await SqlTenantQueries(database).named(slug_or_id)
        uow = partial(SqlUnitOfWork, database)
        tenants = TenantService(uow, SqlTenantRegistry(database), target.key_ring(), utc_now)
        await (tenants.suspend if suspended else tenants.resume)(shop.id)
    return shop.slug


async def end_restore_review(target: Target, slug_or_id: str) -> str:
    """End the review of a shop's restore, and return its slug. Raises `NeverRestored`."""
    async with target.open() as database:
        shop = await SqlTenantQueries(database).named(slug_or_id)
        await RestoreReviewService(partial(SqlUnitOfWork, database)).end(shop.id, actor="Operator")
    return shop.slug


async def _check_model(database: Database, name: str) -> None:
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        names = [
            config.name for config in await SqlLLMConfigRepository(connection, None, None).list()
        ]
    if name not in names:
        raise CommandFailed(f"There is no model called {name}. Choose one of: {', '.join(names)}")
