"""The WhatsApp simulator. Its customers' messages go through the same webhook as WAHA's."""

import asyncio
import base64
import binascii
import random
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, TypeAlias

from commerce_agent.domain.entities.customer import NotOnlySimulated
from gateway.application.ports.simulated_phone import (
    Chat,
    ReplyState,
    SentFile,
    SimulatedCustomer,
    SimulatedPhones,
    SimulatedShop,
)
from gateway.application.services.whatsapp import simulator_payloads as waha_shapes
from gateway.application.services.whatsapp.simulator_payloads import MediaAttachment, MessageContent
from shared.channels.addresses import ChatAddress, as_test_address, of_phone, phone_of
from shared.kernel.cart import Cart
from shared.kernel.clock import Clock
from shared.kernel.errors import Invalid, NotFound
from shared.media.conversion import normalize_stored
from shared.media.dimensions import oversize_reason
from shared.media.folder import MediaStore
from shared.media.kinds import file_type, image_type, kind_of
from shared.media.shop import ShopMedia

MAX_IMAGE_BYTES = 2_000_000
MAX_FILE_BYTES = 5_000_000
_MAX_CHAT_MESSAGES = 200
"""Number of chat messages that a phone loads."""

Deliver: TypeAlias = Callable[[SimulatedShop, bytes], Awaitable[None]]
"""Posts a signed event to the shop's webhook; raises Unavailable when it is not accepted."""


class NoSimulator(NotFound):
    code = "no_simulator"
    message = "This tenant has no simulated number."


class NoSuchPhone(NotFound):
    code = "no_such_phone"
    message = "The simulator has no such customer or message."


class BadPhoneNumber(Invalid):
    code = "bad_phone"
    message = "A simulated customer needs a phone number such as +62 812 3456 7890."


class InvalidSimulatorImage(Invalid):
    code = "bad_picture"
    message = "An image must be base64-encoded JPEG, PNG, WebP or GIF, and at most 2 MB."


class BadFile(Invalid):
    code = "bad_file"
    message = (
        "A file must be an image, audio, video, PDF, office document or text, and at most 5 MB."
    )


@dataclass(frozen=True, slots=True)
class Text:
    text: str
    choice_id: str | None = None
    """The id of the button or list row that was tapped; ``text`` is its title."""


@dataclass(frozen=True, slots=True)
class Location:
    latitude: float
    longitude: float
    name: str | None = None
    address: str | None = None


@dataclass(frozen=True, slots=True)
class Photo:
    data: str
    """Base64."""
    caption: str = ""


@dataclass(frozen=True, slots=True)
class File:
    data: str
    """Base64."""
    name: str | None = None
    caption: str = ""


@dataclass(frozen=True, slots=True)
class SentCart:
    cart: Cart
    note: str = ""


SimulatedContent: TypeAlias = Text | Location | Photo | File | SentCart


@dataclass(frozen=True, slots=True)
class SimulatorService:
    phones: SimulatedPhones
    media: MediaStore
    """The store of files that the shop sends."""
    media_url: Callable[[SimulatedShop, str], str]
    """Builds the URL of an attachment in a simulated chat."""
    now: Clock
    chance: random.Random

    async def shop(self, tenant: str) -> SimulatedShop:
        """Return a shop by tenant id or slug. Raises `NoSimulator`."""
        found = await self.phones.find_shop(tenant)
        if found is None:
            raise NoSimulator
        return found

    async def shops(self) -> Sequence[SimulatedShop]:
        return await self.phones.shops()

    async def customers(self, shop: SimulatedShop) -> Sequence[SimulatedCustomer]:
        return await self.phones.customers(shop)

    async def add_customer(
        self, shop: SimulatedShop, *, name: str | None, phone: str | None
    ) -> SimulatedCustomer:
        """Add a simulated customer, or update the one with this number. Missing values are random.

        On a test channel the number is moved to a country code that does not exist, so that a test
        never touches the basket, orders or notifications of a real customer.

        Raises:
            BadPhoneNumber: the number is invalid.
            NotOnlySimulated: it is a real customer's.
        """
        address = of_phone(_international(phone)) if phone else self._random_address()
        if address is None or phone_of(address) is None:
            raise BadPhoneNumber
        if shop.is_test:
            address = as_test_address(address)
        await self._refuse_real_customer(shop, address)
        chosen = (name or "").strip() or await self.phones.name_of(shop, address)
        customer = SimulatedCustomer(address=address, name=chosen or self._random_name())
        await self.phones.add_customer(shop, address, customer.name)
        return customer

    async def chat(self, shop: SimulatedShop, address: str, *, after: str | None = None) -> Chat:
        """Return a phone's chat. Raises `NoSuchPhone`."""
        await self.name(shop, address)
        return await self.phones.chat(shop, address, after=after, limit=_MAX_CHAT_MESSAGES)

    async def send(
        self,
        shop: SimulatedShop,
        address: str,
        sent: SimulatedContent,
        deliver: Deliver,
        *,
        by_owner: bool = False,
    ) -> str:
        """Send a message from either phone, and return its native id once the webhook accepts it.

        Raises:
            NoSuchPhone: the simulator has no such customer.
            NotOnlySimulated: the number has become a real customer's.
            InvalidSimulatorImage, BadFile: the attachment is invalid.
            Unavailable: the webhook did not accept it; the message is removed.
        """
        name = await self.name(shop, address)
        await self._refuse_real_customer(shop, address)
        native_id = self._native_id()
        message, content = self._build_content(shop, native_id, sent)
        await self.phones.put(
            shop, address, native_id, message.body or "", content, from_customer=not by_owner
        )
        event = waha_shapes.message_event(
            message,
            shop=shop,
            address=address,
            name=name,
            native_id=native_id,
            event_id=self._native_id(),
            at=self.now(),
            by_owner=by_owner,
        )
        try:
            await deliver(shop, event)
        except BaseException:
            await self.phones.take_back(shop, native_id)
            raise
        return native_id

    async def mark_read(self, shop: SimulatedShop, address: str, deliver: Deliver) -> int:
        """Send read receipts for the shop's unread messages and return their number."""
        await self.name(shop, address)
        unread = await self.phones.mark_read(shop, address)
        for native_id in unread:
            event = waha_shapes.read_receipt_event(
                shop=shop,
                address=address,
                native_id=native_id,
                event_id=self._native_id(),
                at=self.now(),
            )
            await deliver(shop, event)
        return len(unread)

    async def file(self, shop: SimulatedShop, native_id: str) -> SentFile:
        """Load the attachment of a message in either direction. Raises `NoSuchPhone`."""
        found = await self.phones.file(shop, native_id)
        data = found.data if found else None
        if found and data is None and found.path:
            data = await ShopMedia(self.media, shop.tenant_id).find(found.path)
            if data and image_type(data):
                data = await asyncio.to_thread(normalize_stored, data)
        mimetype = file_type(data) if data else None
        if found is None or data is None or mimetype is None:
            raise NoSuchPhone("there is no such file")
        return replace(found, data=data, mimetype=mimetype)

    async def answer(self, shop: SimulatedShop, address: str, native_id: str) -> ReplyState:
        """Return the state of the reply to a message. Raises `NoSuchPhone`."""
        found = await self.phones.answer(shop, address, native_id)
        if found is None:
            raise NoSuchPhone("this phone has sent no such message")
        return found

    def _build_content(
        self, shop: SimulatedShop, native_id: str, sent: SimulatedContent
    ) -> tuple[MessageContent, Mapping[str, Any]]:
        """Return the message's content for the WAHA event and for the simulator's storage."""
        if isinstance(sent, Text):
            return MessageContent(body=sent.text, choice_id=sent.choice_id), {"type": "text"}
        if isinstance(sent, SentCart):
            stored = {"type": "order", **sent.cart.content()}
            return MessageContent(body=sent.note or None, cart=sent.cart), stored
        if isinstance(sent, Location):
            location = {
                "latitude": sent.latitude,
                "longitude": sent.longitude,
                "name": sent.name,
                "address": sent.address,
            }
            return MessageContent(location=location), {"type": "location", **location}
        data = sent.data
        name = sent.name if isinstance(sent, File) else None
        decoded = _decoded(sent)
        mimetype = file_type(decoded) if isinstance(sent, File) else image_type(decoded)
        if mimetype is None:
            raise _attachment_error(sent)
        content: dict[str, Any] = {"type": kind_of(mimetype), "mimetype": mimetype, "data": data}
        if name:
            content |= {"filename": name, "size": len(decoded)}
        media = MediaAttachment(self.media_url(shop, native_id), mimetype, name)
        return MessageContent(body=sent.caption or None, media=media), content

    async def name(self, shop: SimulatedShop, address: str) -> str:
        """Return a simulated customer's name. Raises `NoSuchPhone`."""
        name = await self.phones.name_of(shop, address)
        if name is None:
            raise NoSuchPhone
        return name

    async def _refuse_real_customer(self, shop: SimulatedShop, address: str) -> None:
        if await self.phones.is_real_customer(shop, address):
            raise NotOnlySimulated

    def _native_id(self) -> str:
        return f"3EB0{self.chance.getrandbits(72):018X}"

    def _random_address(self) -> ChatAddress | None:
        return of_phone(f"62812{self.chance.randrange(10**7, 10**8)}")

    def _random_name(self) -> str:
        return f"{self.chance.choice(_GIVEN_NAMES)} {self.chance.choice(_FAMILY_NAMES)}"


def _international(phone: str) -> str:
    """Replace a leading 0 with Indonesia's country code."""
    digits = phone.strip()
    return f"62{digits[1:]}" if digits.startswith("0") else digits


def _decoded(sent: Photo | File) -> bytes:
    limit = MAX_FILE_BYTES if isinstance(sent, File) else MAX_IMAGE_BYTES
    if len(sent.data) > 2 * limit:  # reject before spending memory on decoding
        raise _attachment_error(sent)
    try:
        decoded = base64.b64decode(sent.data, validate=True)
    except (binascii.Error, ValueError) as error:
        raise _attachment_error(sent) from error
    if not decoded or len(decoded) > limit:
        raise _attachment_error(sent)
    if reason := oversize_reason(decoded):
        raise _attachment_error(sent, reason)
    return decoded


def _attachment_error(sent: Photo | File, detail: str = "") -> Invalid:
    return BadFile(detail) if isinstance(sent, File) else InvalidSimulatorImage(detail)


_GIVEN_NAMES = (
    "Ayu", "Bagus", "Citra", "Dewi", "Eko", "Fitri", "Galih", "Hana", "Indra", "Joko", "Kartika",
    "Lestari", "Made", "Nadia", "Putri", "Rizky", "Sari", "Tono", "Wulan", "Yusuf",
)  # fmt: skip
_FAMILY_NAMES = (
    "Anggraini", "Hidayat", "Kusuma", "Maharani", "Nugroho", "Pratama", "Rahmawati", "Santoso",
    "Saputra", "Setiawan", "Siregar", "Susanti", "Utami", "Wibowo", "Wijaya",
)  # fmt: skip
