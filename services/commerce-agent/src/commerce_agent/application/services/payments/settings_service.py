"""Reading and changing a shop's payment methods."""

from dataclasses import dataclass, replace

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.payment_settings import BadPaymentSettings, PaymentSettings
from shared.kernel.ids import TenantId
from shared.media.ownership import may_show


@dataclass(frozen=True, slots=True)
class PaymentSettingsService:
    """The settings that this service takes and returns have every method's reservation time."""

    uow: UnitOfWorkFactory

    async def get(self, tenant_id: TenantId) -> PaymentSettings:
        async with self.uow(tenant_id) as uow:
            return _with_all_holds(await uow.tenants.get(tenant_id))

    async def save(self, tenant_id: TenantId, settings: PaymentSettings) -> PaymentSettings:
        """Replace the settings. They also apply to open baskets.

        Raises `UnknownPlace`, `AmbiguousPlace` for the COD area, and `BadPaymentSettings` for a
        QRIS image that is a chat's file or another shop's.
        """
        if settings.qris_image and not may_show(tenant_id, settings.qris_image):
            raise BadPaymentSettings("QRIS needs the image of your code.", field="qris_image")
        settings.cod.area.validate()
        holds = dict(settings.holds)
        async with self.uow(tenant_id) as uow:
            tenant, at = await uow.tenants.get(tenant_id), await uow.now()
            link_hold = holds.pop(PaymentMethod.LINK, tenant.selling.hold)
            tenant.set_selling_rules(replace(tenant.selling, hold=link_hold), at=at)
            tenant.set_payment_settings(replace(settings, holds=holds), at=at)
            await uow.commit()
        return _with_all_holds(tenant)


def _with_all_holds(tenant: Tenant) -> PaymentSettings:
    return replace(tenant.payment_settings, holds={m: tenant.hold(m) for m in PaymentMethod})
