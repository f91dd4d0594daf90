"""A broadcast's message, ready to be filled in for each recipient."""

from dataclasses import dataclass

from commerce_agent.application.ports.conversations.send_store import MessagePart
from commerce_agent.application.services.notifications.send import template_part
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.broadcast import BadBroadcastMessage, BroadcastDraft
from commerce_agent.domain.entities.channels.template import WhatsAppTemplate
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.broadcasts.texts import recipient_values, render_text
from commerce_agent.domain.services.customer_texts.system import language_of
from shared.kernel import limits
from shared.media.shop import first_image, may_choose


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastMessage:
    """A draft with the shop, template and photo that it refers to."""

    shop: Tenant
    draft: BroadcastDraft
    template: WhatsAppTemplate | None
    photo: str | None

    @classmethod
    async def load(cls, uow: UnitOfWork, draft: BroadcastDraft) -> BroadcastMessage:
        """Load what a draft refers to.

        Raises:
            WhatsAppTemplateNotFound, ProductNotFound: it does not exist.
            BadBroadcastMessage: the template belongs to another number, or the poster to another
                shop.
        """
        template = photo = None
        if draft.template_id is not None:
            template = await uow.whatsapp_templates.get(draft.template_id)
            if template.channel_id != draft.channel_id:
                raise BadBroadcastMessage("the template belongs to another number")
        if draft.poster:
            if not may_choose(uow.tx.tenant_id, draft.poster):
                raise BadBroadcastMessage("the poster is not one of this shop's pictures")
            photo = draft.poster
        elif draft.photo_product_id is not None:
            product = await uow.products.get(draft.photo_product_id)
            photo = first_image(product.tenant_id, product.images)
        shop = await uow.tenants.get(uow.tx.tenant_id)
        return cls(shop=shop, draft=draft, template=template, photo=photo)

    def preview(self, customer: Customer | None) -> str:
        """Return what the customer would read, also for a template that cannot be sent yet."""
        if self.template is not None:
            return self.template.preview(self._values(customer))
        return self.part_for(customer).body if self.draft.text else ""

    def part_for(self, customer: Customer | None) -> MessagePart:
        """Build the one message of a recipient. Raises as `WhatsAppTemplate.fill` does."""
        if self.template is not None:
            return template_part(self.template.fill(self._values(customer)))
        text = render_text(self.draft.text, self._values(customer), self._language(customer))
        if self.photo is None or len(text) > limits.CAPTION:
            return MessagePart(body=text)
        return MessagePart(body=text, media={"type": "image", "path": self.photo})

    def _language(self, customer: Customer | None) -> str:
        return language_of(customer.preferred_language if customer else None, self.shop.language)

    def _values(self, customer: Customer | None) -> dict[str, str]:
        return dict(self.draft.template_values) | recipient_values(
            name=customer.name if customer else None,
            phone=customer.phone if customer else None,
            shop=self.shop.name,
            language=self._language(customer),
        )
