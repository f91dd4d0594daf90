"""Customer entity: profile, WhatsApp addresses and messaging preferences."""

from collections.abc import Collection
from datetime import datetime
from typing import Final, TypedDict

from commerce_agent.domain.events.customer_events import (
    CustomerCreated,
    CustomerOptedIn,
    CustomerOptedOut,
    CustomerUpdated,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.contact import (
    ConsentSource,
    MarketingConsent,
    StopScope,
)
from commerce_agent.domain.value_objects.customers.phone import Phone, parse_phone
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.text import optional_line, paragraph, tidy_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id


class CustomerNotFound(NotFound):
    code = "customer_not_found"
    message = "There is no such customer."


class AddressTaken(Conflict):
    code = "address_taken"
    message = "This WhatsApp address belongs to another customer."


class PhoneTaken(Conflict):
    code = "phone_taken"
    message = "Another customer has this number. Search for it to open their profile."


class PhoneRequired(Conflict):
    code = "phone_required"
    message = "This customer's chats use this number. You can correct it, but not remove it."


class SameCustomer(Invalid):
    code = "same_customer"
    message = "A customer cannot be merged with themselves."


class MergeWithTestCustomer(Conflict):
    code = "merge_with_test_customer"
    message = "A test customer cannot be merged with a real one."


class NotOnlySimulated(Conflict):
    code = "not_only_simulated"
    message = "This contact is private, or a real customer. Use another number in the simulator."


class CustomerBusy(Conflict):
    code = "customer_busy"
    message = (
        "This customer has an unfinished order, an unchecked payment proof or a message to be sent."
    )


class RecipientOptedOut(Conflict):
    code = "customer_opted_out"
    message = "This customer has opted out of unsolicited messages."


class ContactIsPrivate(RecipientOptedOut):
    code = "contact_is_private"
    message = "This contact is private, so nothing is sent from here. Write from your phone."


class PrivateNumberFixed(Conflict):
    code = "private_number_fixed"
    message = "The number of a private contact cannot be changed."


class ContactHasOpenOrder(Conflict):
    code = "contact_has_open_order"
    message = "This contact has an open order, return or payment proof. Finish that first."


class BadAddress(Invalid):
    code = "bad_whatsapp_address"
    message = "Invalid WhatsApp address. Use the form 628123456789@c.us."


class WalkInCustomer(Invalid):
    code = "walk_in_customer"
    message = "The walk-in customer is only for sales at the counter. Choose a real customer."


_STRICTEST_FIRST: Final = (AiMode.PRIVATE, AiMode.ASSIST, AiMode.AFTER_HOURS, AiMode.ANSWER, None)

WALK_IN_NAMES: Final = {
    Language.INDONESIAN: "Pembeli langsung",
    Language.ENGLISH: "Walk-in customer",
}


def require_real_customer(*customer_ids: CustomerId) -> None:
    """Raise `WalkInCustomer` for the record that stands for many people."""
    if WALK_IN in customer_ids:
        raise WalkInCustomer


class Customer(Aggregate):
    """A person who writes to the shop, from one or more WhatsApp addresses."""

    id: CustomerId
    tenant_id: TenantId
    name: str | None = None
    phone: Phone | None = None
    address: str | None = None
    """The shipping address."""
    language: Language | None = None
    """Chosen by the customer or by staff. Replies keep to it, whatever the customer writes."""
    written_language: Language | None = None
    """That of the last message with a clear language; ``None`` if it was always the shop's."""
    note: str | None = None
    opted_out: bool = False
    blocked: bool = False
    """Blocked by staff: messages are stored but not answered."""
    is_from_chat: bool = False
    """True if a message made this record, and staff have neither edited nor imported it."""
    is_from_test_chat: bool = False
    """True if a test channel made this record. Only such a customer can be a test customer."""
    total_orders: int = 0
    """Number of paid orders that were not refunded. Updated together with the orders."""
    total_spent: int = 0
    """Total of those orders less partial refunds, in minor units of the shop's currency."""
    addresses: tuple[str, ...] = ()
    """WhatsApp addresses, oldest first: ``628…@c.us`` and ``…@lid``."""
    version: int = 1
    marketing_consent: MarketingConsent | None = None
    marketing_withdrawn_at: datetime | None = None
    """When the customer last refused marketing. Consent from before that time does not count."""
    ai_mode: AiMode | None = None
    """Overrides the mode of every number."""
    private_since: datetime | None = None
    """Set while the contact is private. No message has been stored since."""
    stays_readable: bool = False
    """True once staff have let a chat that looks personal be read. They are not asked again."""
    private_until: datetime | None = None
    """When the contact last ceased to be private. No earlier message is stored afterwards."""

    @property
    def is_private(self) -> bool:
        return self.ai_mode is AiMode.PRIVATE

    def keeps_private(self, sent_at: datetime) -> bool:
        """Check whether a message of that time must not be stored."""
        return self.is_private or (self.private_until is not None and sent_at < self.private_until)

    @property
    def is_erased(self) -> bool:
        """True if nothing is left that identifies the person."""
        return not (self.name or self.phone or self.addresses or self.address or self.note)

    @classmethod
    def create(
        cls,
        *,
        tenant_id: TenantId,
        at: datetime,
        name: str | None = None,
        phone: str | None = None,
        address: str | None = None,
        language: str | None = None,
        note: str | None = None,
    ) -> Customer:
        """Create a customer manually. Raises `BadText`, `BadPhone`, `UnknownLanguage`."""
        customer = cls(
            id=CustomerId(new_id()),
            tenant_id=tenant_id,
            name=optional_line(name, field="name") or None,
            phone=parse_phone(phone) if phone else None,
            address=_address(address) if address else None,
            language=Language.of(language) if language else None,
            note=_note(note) if note else None,
        )
        customer._record(
            CustomerCreated(tenant_id=tenant_id, occurred_at=at, customer_id=customer.id)
        )
        return customer

    @classmethod
    def from_first_message(
        cls,
        *,
        tenant_id: TenantId,
        addresses: tuple[str, ...],
        at: datetime,
        phone: Phone | None = None,
        push_name: str | None = None,
        in_test_chat: bool = False,
    ) -> Customer:
        """Create a customer from their first message.

        The WhatsApp name is sanitized, never rejected, so that a bad name cannot lose a message.

        Raises:
            BadAddress: an address is not a WhatsApp address.
        """
        customer = cls(
            id=CustomerId(new_id()),
            tenant_id=tenant_id,
            name=tidy_line(push_name) or None,
            is_from_chat=True,
            is_from_test_chat=in_test_chat,
            phone=phone,
        )
        for address in addresses:
            customer.add_address(address)
        customer._record(
            CustomerCreated(tenant_id=tenant_id, occurred_at=at, customer_id=customer.id)
        )
        return customer

    @classmethod
    def private_contact(
        cls,
        *,
        tenant_id: TenantId,
        addresses: Collection[str],
        phone: Phone | None,
        name: str | None,
        at: datetime,
    ) -> Customer:
        """Create the record that keeps a person private, without an event. Raises `BadAddress`."""
        contact = cls(
            id=CustomerId(new_id()),
            tenant_id=tenant_id,
            name=tidy_line(name) or None,
            phone=phone,
            ai_mode=AiMode.PRIVATE,
            private_since=at,
        )
        for address in addresses:
            contact.add_address(address)
        return contact

    @property
    def preferred_language(self) -> Language | None:
        """The language of notifications. ``None`` stands for the shop's."""
        return self.language or self.written_language

    @property
    def accepts_notifications(self) -> bool:
        """True if the customer may receive unsolicited messages."""
        return not (self.opted_out or self.blocked or self.is_private)

    @property
    def accepts_marketing(self) -> bool:
        """True if the customer may receive marketing messages."""
        return self.marketing_consent is not None and self.accepts_notifications

    def change_profile(
        self,
        *,
        at: datetime,
        name: str | None = None,
        phone: str | None = None,
        address: str | None = None,
        language: str | None = None,
        note: str | None = None,
    ) -> tuple[str, ...]:
        """Update the given fields; ``None`` leaves a field unchanged and ``""`` clears it.

        Returns:
            The names of the changed fields.

        Raises:
            BadText, BadPhone, UnknownLanguage: a value is invalid; nothing is changed.
        """
        wanted = {
            "name": None if name is None else optional_line(name, field="name"),
            # forms send the stored number back, and a test customer's would not parse
            "phone": phone if phone == self.phone else phone and parse_phone(phone),
            "address": None if address is None else _address(address),
            "language": language and Language.of(language),
            "note": None if note is None else _note(note, stored=self.note),
        }
        given = {name: value or None for name, value in wanted.items() if value is not None}
        return self._change(at, **given)

    def become_real(self) -> None:
        """Stop being a test customer, because staff have entered a real number."""
        self.is_from_test_chat = False

    def mark_entered(self) -> None:
        """Record that staff entered this profile, so that it stays when its chat is forgotten."""
        self.is_from_chat = False

    def set_push_name(self, push_name: str, *, at: datetime) -> None:
        """Use the WhatsApp profile name if the customer has no name yet."""
        name = tidy_line(push_name)
        if name and self.name is None:
            self.change_profile(at=at, name=name)

    def add_address(self, address: str) -> None:
        """Add a WhatsApp address. Raises `BadAddress`."""
        if not _is_whatsapp_address(address):
            raise BadAddress
        if address not in self.addresses:
            self.addresses = (*self.addresses, address)

    def remove_addresses(self, addresses: Collection[str]) -> None:
        """Give up WhatsApp addresses. A later message from one of them is a new customer's."""
        self.addresses = tuple(each for each in self.addresses if each not in addresses)

    def follow_number(self, phone: Phone | None, *, at: datetime) -> None:
        """Take the number that WhatsApp reports for the customer, or ``None`` if it is hidden."""
        self._change(at, phone=phone)

    def opt_out(self, *, at: datetime) -> None:
        """Opt out of unsolicited messages, which also ends marketing consent. Idempotent."""
        if self.marketing_consent is not None:
            self.withdraw_marketing_consent(at=at)
        if not self.opted_out:
            self.opted_out = True
            self._record(CustomerOptedOut(**self._event_fields(at)))

    def stop_messages(self, scope: StopScope, *, at: datetime) -> None:
        """Apply the customer's own request to stop. It counts against a broadcast sent earlier."""
        self.withdraw_marketing_consent(at=at)
        if scope is StopScope.ALL:
            self.opt_out(at=at)

    def opt_in(self, *, at: datetime) -> None:
        """Opt back in to unsolicited messages. Idempotent."""
        if self.opted_out:
            self.opted_out = False
            self._record(CustomerOptedIn(**self._event_fields(at)))

    def give_marketing_consent(self, source: ConsentSource, *, at: datetime) -> None:
        """Record consent to marketing. Existing consent keeps its source and time.

        Raises:
            RecipientOptedOut: the customer has opted out of all unsolicited messages.
        """
        if self.opted_out:
            raise RecipientOptedOut
        if self.marketing_consent is None:
            self._change(at, marketing_consent=MarketingConsent(source, at))

    def withdraw_marketing_consent(self, *, at: datetime) -> None:
        """End marketing consent. Order notifications continue."""
        self.marketing_withdrawn_at = max(at, self.marketing_withdrawn_at or at)
        self._change(at, marketing_consent=None)

    def discard_chat_consent(self, *, at: datetime) -> None:
        """End consent that was given in the chat, because another person may have written it."""
        if self.marketing_consent and self.marketing_consent.source is ConsentSource.CHAT:
            self._change(at, marketing_consent=None)

    def refused_marketing_after(self, moment: datetime) -> bool:
        """Check whether a withdrawal overrides consent that was given at ``moment``."""
        return self.marketing_withdrawn_at is not None and self.marketing_withdrawn_at > moment

    def block(self, *, at: datetime) -> None:
        """Stop answering this customer. Idempotent."""
        self._change(at, blocked=True)

    def unblock(self, *, at: datetime) -> None:
        """Answer this customer again, starting with the next message. Idempotent."""
        self._change(at, blocked=False)

    def set_ai_mode(self, mode: AiMode | None, *, at: datetime) -> None:
        """Give the contact their own mode, or with ``None`` that of each number. Idempotent."""
        if mode is self.ai_mode:
            return
        if self.is_private:
            self.private_until = at
        self.ai_mode = mode
        self.private_since = at if self.is_private else None
        self._record(CustomerUpdated(**self._event_fields(at), fields=("ai_mode",)))

    def take_stricter_mode(self, duplicate: Customer, *, at: datetime) -> None:
        """Keep the stricter mode of two merged records. Either may have messages until ``at``."""
        self.ai_mode = min(self.ai_mode, duplicate.ai_mode, key=_STRICTEST_FIRST.index)
        self.private_since = at if self.is_private else None
        ends = (self.private_until, duplicate.private_until)
        self.private_until = max(filter(None, ends), default=None)
        self.stays_readable = self.stays_readable or duplicate.stays_readable

    def keep_readable(self) -> None:
        self.stays_readable = True

    def learn_phone(self, phone: Phone | None) -> None:
        """Take the number that WhatsApp revealed, unless one is known."""
        self.phone = self.phone or phone

    def record_written_language(self, language: Language) -> None:
        self.written_language = language

    def take_addresses_of(self, duplicate: Customer) -> None:
        self.addresses = (*self.addresses, *duplicate.addresses)
        duplicate.addresses = ()

    def fill_profile_from(self, duplicate: Customer) -> None:
        """Fill the empty fields from a customer who is merged into this one.

        Both notes stay. A second address has no field, so it is added to them.
        """
        self.name = self.name or duplicate.name
        self.phone = self.phone or duplicate.phone
        self.address = self.address or duplicate.address
        self.language = self.language or duplicate.language
        self.written_language = self.written_language or duplicate.written_language
        has_two_addresses = duplicate.address not in (None, "", self.address)
        second_address = f"📍 {duplicate.address}" if has_two_addresses else None
        notes = dict.fromkeys(filter(None, (self.note, duplicate.note, second_address)))
        self.note = "\n\n".join(notes) or None
        self.opted_out = self.opted_out or duplicate.opted_out
        self.blocked = self.blocked or duplicate.blocked
        self.is_from_chat = self.is_from_chat and duplicate.is_from_chat
        self.is_from_test_chat = self.is_from_test_chat and duplicate.is_from_test_chat
        self._merge_marketing_consent(duplicate)

    def start_with(
        self, *, address: str | None = None, consent: MarketingConsent | None = None
    ) -> None:
        """Give a customer who is not yet stored an address or earlier consent, without an event."""
        self.address = address or self.address
        self.marketing_consent = consent or self.marketing_consent

    def _merge_marketing_consent(self, duplicate: Customer) -> None:
        """Keep consent only if neither record has opted out or withdrawn since it was given."""
        withdrawals = (self.marketing_withdrawn_at, duplicate.marketing_withdrawn_at)
        self.marketing_withdrawn_at = max(filter(None, withdrawals), default=None)
        valid = [
            consent
            for consent in (self.marketing_consent, duplicate.marketing_consent)
            if consent and not self.opted_out and not self.refused_marketing_after(consent.given_at)
        ]
        self.marketing_consent = valid[0] if valid else None

    def _change(self, at: datetime, **values: object) -> tuple[str, ...]:
        if fields := self._assign(**values):
            self._record(CustomerUpdated(**self._event_fields(at), fields=fields))
        return fields

    def _event_fields(self, at: datetime) -> _EventFields:
        return {"tenant_id": self.tenant_id, "occurred_at": at, "customer_id": self.id}


class _EventFields(TypedDict):
    """Fields common to all customer events."""

    tenant_id: TenantId
    occurred_at: datetime
    customer_id: CustomerId


def _address(text: str) -> str:
    return paragraph(text, field="address", max_length=limits.ADDRESS)


def _note(text: str, *, stored: str | None = None) -> str:
    """Validate a note. One that a merge made longer than the limit may stay, but not grow."""
    max_length = max(limits.CUSTOMER_NOTE, len(stored or ""))
    return paragraph(text, field="note", max_length=max_length)


def _is_whatsapp_address(text: str) -> bool:
    name, at, server = text.partition("@")
    is_plain = len(text) <= limits.CHAT_ID and text.isascii() and " " not in text
    return bool(name and at and server) and is_plain
