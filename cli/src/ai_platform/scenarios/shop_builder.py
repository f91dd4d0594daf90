"""Creation of a scenario's shop through the regular services."""

import os
from dataclasses import dataclass, replace
from datetime import time

from ai_platform.demo.delivery import seed_delivery_rules
from ai_platform.demo.price_lists import seed_price_lists
from ai_platform.demo.shop import demo_shops
from ai_platform.scenarios.environment import ScenarioEnvironment
from ai_platform.scenarios.shops import DemoShopSpec, ShopSpec
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.knowledge.knowledge_service import KnowledgeService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.infrastructure.persistence.catalogue.search import SqlSearchSynonyms
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from gateway.application.ports.simulated_phone import SimulatedShop
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction


@dataclass(frozen=True, slots=True)
class ShopBuilder:
    """Creates a separate shop for each scenario."""

    stage: ScenarioEnvironment
    config: str
    """The name of the shop's model configuration."""
    model: LLMConfig | None = None
    """That configuration, if it is not built in. Each shop gets a copy."""
    ai_mode: AiMode | None = None

    async def open(self, shop: ShopSpec, slug: str) -> SimulatedShop:
        """Create the shop. The services' validation errors propagate."""
        stage = self.stage
        tenants = TenantService(
            stage.uow, SqlTenantRegistry(stage.database), stage.keys, stage.clock.now
        )
        tenant = await tenants.create(
            slug=slug,
            name=shop.name,
            language=shop.language,
            profile=shop.profile,
            llm_config_name=self.config,
        )
        # Quiet hours move deadlines, so a result would depend on the hour of the run.
        rules = SellingRules(shipping=shop.shipping_rule, quiet_hours=QuietHours(time(0), time(0)))
        await tenants.set_selling_rules(tenant.id, rules)
        await seed_delivery_rules(stage.uow, tenant.id, shop.shipping.delivery_rules())
        if shop.payment is not None:
            await PaymentSettingsService(stage.uow).save(tenant.id, shop.payment.settings)
        if self.model is not None:
            await self._add_model(tenant, self.model)
        await self._connect(tenant.id)
        await stage.payments.accounts.ensure_sandbox(tenant.id)
        await ProductService(stage.uow, stage.clock.now).create_many(tenant.id, shop.drafts())
        await SqlSearchSynonyms(stage.database).put(tenant.id, shop.synonyms)
        if shop.tax.model_fields_set:
            await tenants.set_tax(tenant.id, shop.tax.rule())
        for code, voucher in shop.vouchers.items():
            await VoucherService(stage.uow).create(tenant.id, code, voucher.terms())
        if shop.faq:
            await KnowledgeService(stage.uow).seed(tenant.id, list(shop.faq.items()))
        if isinstance(shop, DemoShopSpec):
            await seed_price_lists(stage.uow, tenant.id, demo_shops()[shop.slug])
        return await stage.simulator.shop(slug)

    async def _add_model(self, tenant: Tenant, model: LLMConfig) -> None:
        key = model.api_key or ApiKey(os.environ.get(model.api_key_env or "") or "none")
        copy = replace(model, tenant_id=tenant.id, api_key=key, api_key_env=None)
        cipher = self.stage.keys.tenant(tenant.id, tenant.wrapped_key)
        async with Transaction(self.stage.database, tenant.id) as tx:
            await SqlLLMConfigRepository(tx.connection, tenant.id, cipher).save(copy)
            await tx.commit()

    async def _connect(self, tenant_id: TenantId) -> None:
        channels = ChannelService(self.stage.uow, self.stage.keys, self.stage.clock.now)
        await channels.create(
            tenant_id,
            kind=ChannelKind.SIMULATOR,
            name="Simulator",
            session="simulator",
            ai_mode=self.ai_mode,
        )
