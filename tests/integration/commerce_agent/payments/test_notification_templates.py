"""An order notification on a Cloud API number carries its approved template as a fallback."""

import pytest

from commerce_agent.domain.entities.channels.template import (
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support import rows
from tests.support.commerce.payments.shop import PaymentEnv


@pytest.mark.parametrize(
    ("approved", "expected"),
    [
        (("en", "id"), "id: Sari, Rp130.000 is paid, thank you"),
        (("en",), "en: Sari, Rp130.000 is paid, thank you"),
        ((), None),
    ],
)
async def test_the_fallback_is_an_approved_template_if_possible_in_the_customers_language(
    payment_env: PaymentEnv, approved, expected
):
    channel = await rows.a_cloud_channel(payment_env.db, payment_env.tenant_id)
    await rows.a_conversation(
        payment_env.db, payment_env.tenant_id, channel, payment_env.customer_id
    )
    async with SqlUnitOfWork(payment_env.database, payment_env.tenant_id) as uow:
        for language in ("en", "id"):
            template = WhatsAppTemplate.draft(
                tenant_id=payment_env.tenant_id,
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
    _, payment = await payment_env.started()

    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()

    assert [
        row[0] for row in await payment_env.db.fetch("SELECT fallback->>'body' FROM sends")
    ] == [expected]
