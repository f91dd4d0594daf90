"""Finds the shop's products in the image that a customer's message carries or points to."""

from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.ports.image_matching import ImageMatcher
from commerce_agent.application.services.conversations.assisted_chats import may_reach_model
from commerce_agent.application.services.conversations.held_files import HELD_BACK, lock_chat_of
from commerce_agent.application.services.payments.proof_filing import dismiss_product_photo
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.services.text.message_text import image_of_message
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS, shows_content
from commerce_agent.domain.value_objects.ids import MessageId
from shared.kernel.tasks import Claim
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia


@dataclass(frozen=True, slots=True)
class ImageMatching:
    """Saves on a message which products its image shows (``message.match``)."""

    uow: UnitOfWorkFactory
    matcher: ImageMatcher
    store: MediaStore

    async def handle(self, claim: Claim) -> None:
        """Compare one image with the catalogue. Raises `ClaimLost`, `Unavailable`."""
        message_id = MessageId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            conversation = await lock_chat_of(uow, message_id)
            if conversation and not await may_reach_model(uow, conversation):
                await uow.messages.add_content(message_id, {SHOWS: HELD_BACK})
                await uow.commit_task(claim)
                return
            message = (await uow.messages.present([message_id])).get(message_id)
        path = message and image_of_message(message.content_type, message.content)
        image = await ShopMedia(self.store, claim.tenant_id).find(path) if path else None
        products = await self.matcher.match(claim.tenant_id, image) if image else ()
        async with self.uow(claim.tenant_id) as uow:
            await uow.messages.add_content(message_id, shows_content(products))
            if products:
                await dismiss_product_photo(uow, message_id)
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Record the failure, so that the turn goes on without a match. The caller commits."""
        await uow.messages.add_content(MessageId(UUID(claim.key)), {SHOWS: {"problem": code}})
