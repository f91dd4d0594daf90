"""A shop's follow-up settings and quiet hours."""

from dataclasses import dataclass, replace

from commerce_agent.application.services.follow_ups.follow_up_service import UnusableTemplate
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.services.customer_texts.follow_ups import (
    DEFAULT_TEXTS,
    PLACEHOLDERS,
    validate_follow_up_text,
)
from commerce_agent.domain.value_objects.contact import QuietHours
from commerce_agent.domain.value_objects.follow_up_rules import (
    FollowUpKind,
    FollowUpRule,
    FollowUpRules,
)
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class FollowUpSettings:
    uow: UnitOfWorkFactory

    async def rules(self, tenant_id: TenantId) -> FollowUpRules:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).follow_ups

    async def set_rule(
        self, tenant_id: TenantId, kind: FollowUpKind, rule: FollowUpRule
    ) -> FollowUpRule:
        """Replace the rule of an automatic kind. Planned follow-ups keep their times.

        Raises:
            BadText, InvalidTemplate, UnknownPlaceholder, UnusableTemplate: nothing is changed.
        """
        texts = {code: validate_follow_up_text(kind, text) for code, text in rule.texts.items()}
        own = {
            code: text for code, text in texts.items() if text and text != DEFAULT_TEXTS[kind][code]
        }
        rule = replace(rule, texts=own)
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            is_new_template = rule.template not in ("", tenant.follow_ups[kind].template)
            if is_new_template and rule.template not in await _template_names(uow, kind):
                raise UnusableTemplate
            tenant.set_follow_up_rules({**tenant.follow_ups, kind: rule}, at=await uow.now())
            await uow.commit()
        return rule

    async def template_names(self, tenant_id: TenantId, kind: FollowUpKind) -> list[str]:
        """List the approved WhatsApp templates whose variables this kind can fill."""
        async with self.uow(tenant_id) as uow:
            return await _template_names(uow, kind)

    async def set_quiet_hours(self, tenant_id: TenantId, hours: QuietHours) -> None:
        """Set the quiet hours and leave the other selling rules as they are."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.set_selling_rules(replace(tenant.selling, quiet_hours=hours), at=await uow.now())
            await uow.commit()


async def _template_names(uow: UnitOfWork, kind: FollowUpKind) -> list[str]:
    known = {"name", "shop", "phone", "message", *PLACEHOLDERS.get(kind, ())}
    templates = await uow.whatsapp_templates.list()
    return sorted(
        {each.name for each in templates if each.is_sendable and known >= {*each.variables}}
    )
