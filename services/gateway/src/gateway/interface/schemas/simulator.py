"""Request and response schemas for the simulator's page and `ai-platform chat`."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from pydantic import Field, model_validator

from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.services.proposals.simulated_owner import OwnersView
from commerce_agent.domain.entities.proposals.content import ProposedOrder
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from gateway.application.ports.simulated_phone import PhoneMessage, SimulatedShop
from gateway.application.services.whatsapp import simulator as simulator_service
from gateway.application.services.whatsapp.simulator import SimulatedContent
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.money import MoneyInput
from shared.channels.choices import MAX_ID_LENGTH
from shared.kernel import limits
from shared.kernel.cart import MAX_CART_ITEMS, Cart, CartItem
from shared.kernel.ids import ChannelId, ConversationId, TenantId

Latitude = Annotated[float, Field(ge=-90, le=90, allow_inf_nan=False)]
Longitude = Annotated[float, Field(ge=-180, le=180, allow_inf_nan=False)]


class ShopResponse(ResponseBody):
    tenant_id: TenantId
    slug: str
    name: str
    channel_id: ChannelId
    language: str
    model: str
    offline: bool
    label: str = Field(description="The model's display name.")
    catalogue_path: str = Field(default="", description="Empty unless the catalogue is published.")
    timezone: str = Field(default="UTC", description="The shop's time zone, by its IANA name.")

    @classmethod
    def of(cls, shop: SimulatedShop) -> ShopResponse:
        label = "offline demo model" if shop.offline else shop.model
        return from_attributes(cls, shop, label=label)


class SimulatorInfoResponse(ResponseBody):
    open: bool = Field(description="This client can use the simulator without an API key.")
    tenants: list[ShopResponse]


class CustomerBody(RequestBody):
    """A simulated customer. Omitted fields are generated."""

    name: str | None = Field(default=None, max_length=limits.SIMULATED_NAME)
    phone: str | None = Field(default=None, max_length=limits.SIMULATED_PHONE)


class SimulatorCustomerResponse(ResponseBody):
    address: str
    name: str
    phone: str
    last_text: str | None = None
    last_at: datetime | None = None
    unseen: int = 0


class SimulatorCustomersResponse(ResponseBody):
    data: list[SimulatorCustomerResponse]


class SimulatorLocationBody(RequestBody):
    latitude: Latitude
    longitude: Longitude
    name: str | None = Field(default=None, max_length=limits.SIMULATED_NAME)
    address: str | None = Field(default=None, max_length=limits.SIMULATED_ADDRESS)


class ImageBody(RequestBody):
    data: str = Field(description="Base64, also as a data: URL; at most 2 MB.")
    caption: str = Field(default="", max_length=limits.CAPTION)
    mimetype: str | None = Field(
        default=None, description="Ignored: the type is detected from the data."
    )


class SimulatorFileBody(RequestBody):
    data: str = Field(description="Base64, also as a data: URL; at most 5 MB.")
    name: str | None = Field(default=None, max_length=limits.NAME)
    caption: str = Field(default="", max_length=limits.CAPTION)


class CartItemBody(RequestBody):
    sku: str = Field(min_length=1, max_length=limits.SIMULATED_NAME)
    name: str = Field(default="", max_length=limits.SIMULATED_NAME)
    quantity: int = Field(default=1, strict=True, ge=1, le=100_000)


class CartBody(RequestBody):
    """A cart from the shop's WhatsApp catalogue."""

    items: list[CartItemBody] = Field(min_length=1, max_length=MAX_CART_ITEMS)
    note: str = Field(default="", max_length=limits.CAPTION)


class MessageBody(RequestBody):
    """A simulated message, with exactly one of `text`, `location`, `image`, `file` and `cart`."""

    text: str | None = Field(default=None, min_length=1, max_length=limits.MESSAGE)
    location: SimulatorLocationBody | None = None
    image: ImageBody | None = None
    file: SimulatorFileBody | None = Field(
        default=None, description="An audio file, video or document."
    )
    cart: CartBody | None = None
    choice_id: str | None = Field(
        default=None,
        min_length=1,
        max_length=MAX_ID_LENGTH,
        description="Taps one of a message's `content.choices`. Give its title as `text`.",
    )

    @model_validator(mode="after")
    def _require_one_content(self) -> MessageBody:
        given = [
            part
            for part in (self.text, self.location, self.image, self.file, self.cart)
            if part is not None
        ]
        if len(given) != 1:
            raise ValueError("give exactly one of text, location, image, file and cart")
        if self.choice_id is not None and self.text is None:
            raise ValueError("choice_id needs the title as text")
        if self.text is not None and not self.text.strip():
            raise ValueError("text must not be blank")
        return self

    def sent(self) -> SimulatedContent:
        if self.cart is not None:
            items = tuple(CartItem(**each.model_dump()) for each in self.cart.items)
            return simulator_service.SentCart(Cart(items=items), self.cart.note)
        if self.location is not None:
            return simulator_service.Location(**self.location.model_dump())
        if self.image is not None:
            return simulator_service.Photo(_base64(self.image.data), self.image.caption)
        if self.file is not None:
            data = _base64(self.file.data)
            return simulator_service.File(data, self.file.name, self.file.caption)
        return simulator_service.Text(self.text or "", self.choice_id)


def _base64(data: str) -> str:
    return data.partition(",")[2] if data.startswith("data:") else data


class SimulatorSentResponse(ResponseBody):
    native_id: str


class SimulatorMessageResponse(ResponseBody):
    native_id: str
    from_customer: bool
    text: str
    content: dict[str, Any]
    status: str = Field(
        description="The customer's messages: sent, stored or seen. The shop's: unseen or seen."
    )
    created_at: datetime

    @classmethod
    def of(cls, message: PhoneMessage, media: Mapping[str, Any]) -> SimulatorMessageResponse:
        status = "sent" if message.from_customer else "unseen"
        if message.seen:
            status = "seen"
        elif message.stored:
            status = "stored"
        return from_attributes(cls, message, content={**message.content, **media}, status=status)


class ChatResponse(ResponseBody):
    data: list[SimulatorMessageResponse]
    owner: str | None = Field(description="Who replies in this chat: ai, person or paused.")
    conversation_id: ConversationId | None = Field(
        default=None, description="The shop's conversation, once the customer has written."
    )


class SimulatorOwnerBody(RequestBody):
    answers: bool = Field(description="The owner answers this chat herself.")


class SimulatorOwnerMessageBody(RequestBody):
    text: str = Field(min_length=1, max_length=limits.MESSAGE, pattern=r"\S")


class SimulatorCard(ResponseBody):
    """An open proposal, worded for the simulator's page."""

    kind: str = Field(description="order or payment.")
    lines: list[str]
    total: str | None
    asks: bool = Field(description="Staff must answer or add something before they record it.")

    @classmethod
    def of(cls, review: ProposalReview, language: str) -> SimulatorCard:
        content = review.proposal.content
        lines = content.lines if isinstance(content, ProposedOrder) else ()
        return cls(
            kind=content.kind,
            lines=[f"{each.name} × {each.unit.format(each.quantity, language)}" for each in lines],
            total=format_money(review.total, language) if review.total else None,
            asks=bool(review.proposal.asks or review.problem or review.on_terms),
        )


class SimulatorOwnerResponse(ResponseBody):
    answers: bool = Field(description="The owner answers this chat herself.")
    is_reading: bool = Field(description="The chat has messages that the AI has not read yet.")
    is_waiting: bool = Field(description="That reading waits until the chat is quiet.")
    cards: list[SimulatorCard]

    @classmethod
    def of(cls, view: OwnersView, language: str) -> SimulatorOwnerResponse:
        return cls(
            answers=view.answers,
            is_reading=view.is_reading,
            is_waiting=view.waiting_id is not None,
            cards=[SimulatorCard.of(review, language) for review in view.cards],
        )


class AwaitedTransfer(ResponseBody):
    order_id: OrderId
    number: str
    amount: MoneyAmount = Field(description="What is due now: the deposit, balance or total.")
    label: str = Field(description="The amount as the customer's chat shows it.")


class AwaitedTransfersResponse(ResponseBody):
    data: list[AwaitedTransfer]


class SimulatedTransferBody(RequestBody):
    order_id: OrderId
    amount: Annotated[int, Field(strict=True, gt=0, le=MAX_AMOUNT), MoneyInput()]


class ReplyPartResponse(ResponseBody):
    id: UUID
    text: str
    state: str
    kind: str


class ReplyResponse(ResponseBody):
    state: str
    complete: bool
    bubbles: list[ReplyPartResponse]


class MarkedReadResponse(ResponseBody):
    seen: int


class SimulatorCatalogueItem(ResponseBody):
    sku: str
    name: str
    price: MoneyAmount


class SimulatorCatalogueResponse(ResponseBody):
    data: list[SimulatorCatalogueItem]
