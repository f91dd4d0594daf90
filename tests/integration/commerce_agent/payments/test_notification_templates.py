"""An order notification on a Cloud API number carries its approved template as a fallback."""

import pytest

from commerce_agent.domain.entities.whatsapp_template import (
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.template_content import TemplateContent
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.integration.commerce_agent.payments.conftest import Till
from tests.support import rows


@pytest.mark.parametrize(
    ("approved", "expected"),
    [
        (("en", "id"), "id: Sari, Rp130.000 is paid, thank you"),
        (("en",), "en: Sari, Rp130.000 is paid, thank you"),
        ((), None),
    ],
)
async def test_the_fallback_is_an_approved_template_if_possible_in_the_customers_language(
    till: Till, approved, expected
):
    channel = await rows.a_cloud_channel(till.db, till.tenant_id)
    await rows.a_conversation(till.db, till.tenant_id, channel, till.customer_id)
    async with SqlUnitOfWork(till.database, till.tenant_id) as uow:
        for language in ("en", "id"):
            template = WhatsAppTemplate.draft(
                tenant_id=till.tenant_id,
                channel_id=channel,
                name="paid",
                language=language,
                category=TemplateCategory.UTILITY,
                content=TemplateContent(body=language + ": {{name}}, {{total}} is paid, thank you"),
            )
            template.use_for(NotificationKind.PAID)
            if language in approved:
                template.status = TemplateStatus.APPROVED
            uow.whatsapp_templates.add(template)
        await uow.commit()
    _, payment = await till.started()

    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()

    assert [row[0] for row in await till.db.fetch("SELECT fallback->>'body' FROM sends")] == [
        expected
    ]
