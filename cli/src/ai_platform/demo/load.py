"""Idempotent creation of a demo shop, through the same services as the HTTP API."""

import asyncio
import secrets
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from pydantic import SecretStr

from ai_platform.demo import vouchers
from ai_platform.demo.ai_tests import seed_ai_tests
from ai_platform.demo.delivery import delivery_rules, seed_delivery_rules
from ai_platform.demo.drafts import draft_of
from ai_platform.demo.images import draw_missing
from ai_platform.demo.payments import QRIS_IMAGE, draw_code, payment_of
from ai_platform.demo.price_lists import seed_price_lists
from ai_platform.demo.shop import DemoShop
from ai_platform.embedded.credentials import DemoCredentials
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.tenant import ShopProfile, TenantNotFound
from commerce_agent.domain.entities.voucher import VoucherCodeTaken
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.search import SqlSearchSynonyms
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.ports.simulated_phone import SimulatedPhones
from gateway.application.services.auth.api_keys import ApiKeyService
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.staff import StaffService
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.simulated_phones import SqlSimulatedPhones
from gateway.infrastructure.persistence.staff import SqlAccounts
from shared.channels.addresses import of_phone
from shared.channels.capabilities import ChannelKind
from shared.kernel.clock import utc_now
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.media.folder import MediaFolder
from shared.media.shop import DEMO_FOLDER
from shared.persistence.database import Database
from shared.security import api_keys
from shared.security.crypto import KeyRing

CHANNEL_NAME = "Simulator"
SESSION = "simulator"
IMAGE_FOLDER = DEMO_FOLDER
"""The folder of the demo's images within the media store."""

_KEY_NAME = "demo"


@dataclass(frozen=True)
class DemoLoader:
    """Creates a demo shop's data without touching any other shop."""

    tenant_queries: TenantQueries
    tenants: TenantService
    channels: ChannelService
    payment_accounts: PaymentAccountService
    products: ProductService
    synonyms: SqlSearchSynonyms
    phones: SimulatedPhones
    key_store: SqlApiKeyStore
    api_keys: ApiKeyService
    staff: StaffService
    media: Path
    knowledge: KnowledgeService
    ai_tests: AiTestService

    @classmethod
    def over(cls, database: Database, keys: KeyRing, pepper: SecretStr, media: Path) -> DemoLoader:
        """Build a loader for this database."""
        uow = partial(SqlUnitOfWork, database)
        key_store = SqlApiKeyStore(database)
        return cls(
            tenant_queries=SqlTenantQueries(database),
            tenants=TenantService(uow, SqlTenantRegistry(database), keys, utc_now),
            channels=ChannelService(uow, keys, utc_now),
            payment_accounts=PaymentAccountService(uow, keys, utc_now),
            products=ProductService(uow, utc_now),
            synonyms=SqlSearchSynonyms(database),
            phones=SqlSimulatedPhones(database),
            key_store=key_store,
            api_keys=ApiKeyService(key_store, pepper),
            staff=StaffService(uow, SqlAccounts(database), Passwords()),
            media=media,
            knowledge=KnowledgeService(uow),
            ai_tests=AiTestService(
                uow, SqlConversationQueries(database), SqlProductQueries(database)
            ),
        )

    async def load(
        self,
        shop: DemoShop,
        *,
        known: DemoCredentials | None,
        login: bool,
        first: DemoCredentials | None = None,
    ) -> DemoCredentials:
        """Create the shop, and its sample data unless an earlier load was completed.

        With ``login`` it gets an API key and an owner. Without it, the credentials in ``known`` are
        invalidated. A shop with a WhatsApp number gets no sample data, because real customers
        would be offered it. The owner has the address and password of ``first``, if given.

        Raises:
            DecryptionFailed: the shop was created under another MASTER_KEY.
        """
        drawing = asyncio.create_task(
            asyncio.to_thread(draw_missing, shop.products, self.media / IMAGE_FOLDER)
        )
        tenant_id = await self._tenant(shop)
        channel = await self._channel(tenant_id)
        await self.payment_accounts.ensure_sandbox(tenant_id)
        await MediaFolder(self.media).put(QRIS_IMAGE, draw_code("QRIS (demo)"))
        # `known` is saved after a complete load; from then on the shop's data is the owner's
        is_first_load = known is None or known.tenant_id != str(tenant_id)
        channels = await self.channels.list(tenant_id)
        if is_first_load and all(each.kind is ChannelKind.SIMULATOR for each in channels):
            drafts = map(draft_of, shop.products)
            await self.products.create_many(tenant_id, drafts, on_existing="skip")
            await self.synonyms.put(tenant_id, shop.synonyms)
            await self._customers(shop)
            await self._terms(tenant_id, shop)
        api_key = await self._api_key(tenant_id, known.api_key if known else None, login=login)
        email = first.email if first else f"demo@{shop.slug}.example"
        password = await self._owner(
            tenant_id,
            email,
            known.password if known else None,
            wanted=first.password if first else None,
            login=login,
        )
        await drawing
        return DemoCredentials(
            tenant_id=str(tenant_id),
            tenant_slug=shop.slug,
            channel_id=str(channel.id),
            webhook_secret=await self.channels.webhook_secret(tenant_id, channel.id),
            api_key=api_key,
            email=email,
            password=password,
            catalogue=shop.fingerprint,
        )

    async def exists(self, shop: DemoShop) -> bool:
        """Check whether the shop was created before."""
        try:
            await self.tenant_queries.named(shop.slug)
        except TenantNotFound:
            return False
        return True

    async def is_foreign(self, shop: DemoShop, known: DemoCredentials | None) -> bool:
        """Check whether the slug belongs to a shop that the demo did not create."""
        try:
            found = await self.tenant_queries.named(shop.slug)
        except TenantNotFound:
            return False
        return found.name != shop.name and (known is None or known.tenant_id != str(found.id))

    async def _tenant(self, shop: DemoShop) -> TenantId:
        try:
            return (await self.tenant_queries.named(shop.slug)).id
        except TenantNotFound:
            profile = ShopProfile(
                about=shop.about, address=shop.address, hours=shop.hours, policies=shop.policies
            )
            created = await self.tenants.create(slug=shop.slug, name=shop.name, profile=profile)
            await self.tenants.set_shipping(
                created.id, ShippingRule(origin=Location(*shop.delivery.location))
            )
            await seed_delivery_rules(self.tenants.uow, created.id, delivery_rules(shop))
            return created.id

    async def _terms(self, tenant_id: TenantId, shop: DemoShop) -> None:
        """Publish the catalogue, and add the made-up terms, answers and tests that it lacks."""
        await self._publish(tenant_id, shop)
        await seed_ai_tests(self.ai_tests, tenant_id, shop)
        service = PaymentSettingsService(self.tenants.uow)
        if (await service.get(tenant_id)).is_link_only:
            await service.save(tenant_id, payment_of(shop.name).with_transfer_codes())
        await self.knowledge.seed(tenant_id, shop.faq)
        await seed_price_lists(self.tenants.uow, tenant_id, shop)
        with suppress(VoucherCodeTaken):
            await VoucherService(self.tenants.uow).create(tenant_id, vouchers.CODE, vouchers.TERMS)

    async def _publish(self, tenant_id: TenantId, shop: DemoShop) -> None:
        async with self.tenants.uow(tenant_id) as uow:
            products = await uow.products.find_listed(skus=shop.first_skus, names=(), lock=False)
        by_sku = {variant.sku: product.id for product in products for variant in product.variants}
        first = tuple(by_sku[sku] for sku in shop.first_skus if sku in by_sku)
        await self.tenants.set_storefront(tenant_id, enabled=True, first_products=first)

    async def _channel(self, tenant_id: TenantId) -> Channel:
        for channel in await self.channels.list(tenant_id):
            if channel.kind is ChannelKind.SIMULATOR:
                return channel
        created, _ = await self.channels.create(
            tenant_id, kind=ChannelKind.SIMULATOR, name=CHANNEL_NAME, session=SESSION
        )
        return created

    async def _customers(self, shop: DemoShop) -> None:
        simulated_shop = await self.phones.find_shop(shop.slug)
        assert simulated_shop is not None, "its simulated number was just connected"
        for customer in shop.customers:
            address = of_phone(customer.phone)
            assert address is not None, customer.phone
            await self.phones.add_customer(simulated_shop, address, customer.name)

    async def _api_key(self, tenant_id: TenantId, known: str | None, *, login: bool) -> str | None:
        prefix = api_keys.split(known) if known else None
        if prefix is not None:
            stored = await self.key_store.find(prefix)
            if login and stored is not None and stored.usable and stored.tenant_id == tenant_id:
                return known
            await self._revoke(tenant_id, prefix)
        return await self.api_keys.create(tenant_id, _KEY_NAME, ["*"]) if login else None

    async def _owner(
        self, tenant_id: TenantId, email: str, known: str | None, *, wanted: str | None, login: bool
    ) -> str | None:
        """Return the owner's password. Without ``login``, replace it with a discarded one."""
        exists = any(member.email == email for member in await self.staff.list(tenant_id))
        if login and exists and known is not None and wanted in (None, known):
            return known
        password = wanted or secrets.token_urlsafe(9)
        if exists:
            await self.staff.set_password(email, password, tenant_id)
        elif login:
            await self.staff.add(
                tenant_id, email=email, name="Demo", password=password, role=Role.OWNER
            )
        return password if login else None

    async def _revoke(self, tenant_id: TenantId, prefix: str) -> None:
        with suppress(NotFound):  # it was revoked by hand, or the data is new
            await self.api_keys.revoke(tenant_id, prefix)
