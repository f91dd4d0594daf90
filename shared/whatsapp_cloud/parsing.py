"""Parse a Cloud API webhook into channel events.

One body may hold many events, for several numbers. A member that cannot be read becomes an
`IgnoredEvent`, so that it does not cost the others.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from shared.channels.addresses import ChatAddress, of_phone, of_user_id
from shared.channels.events import (
    AddressChangedEvent,
    ChannelEvent,
    EditedEvent,
    IgnoredEvent,
    MarketingPreferenceEvent,
    MessageEvent,
    ReactionEvent,
    RevokedEvent,
    StatusEvent,
)
from shared.channels.json_fields import (
    Unreadable,
    as_dict,
    as_list,
    dig,
    name,
    read_json,
    read_timestamp,
    text,
)
from shared.whatsapp_cloud.account_events import read_account_change, read_error, read_status
from shared.whatsapp_cloud.contents import read_content

_PREFERENCES: Final = {"stop": False, "resume": True}
_MAX_ID_LENGTH: Final = 256
_MAX_PUSH_NAME_LENGTH: Final = 100


def parse_events(body: bytes) -> list[ChannelEvent]:
    """Read a webhook body into at least one event, in the order given.

    Raises:
        Unreadable: it is not a webhook of a WhatsApp Business account.
    """
    envelope = read_json(body)
    if envelope.get("object") != "whatsapp_business_account":
        raise Unreadable("The body is not about a WhatsApp Business account")
    events = [
        event
        for entry in as_list(envelope.get("entry"))
        for change in as_list(dig(entry, "changes"))
        for event in _Change.read(entry, change).events()
    ]
    return events or [IgnoredEvent(session="", reason="not_used", event="")]


class _Person(NamedTuple):
    """A customer's addresses: the phone number if it is visible, and the user id."""

    chat: ChatAddress
    alternate: str | None
    name: str | None


@dataclass(frozen=True, slots=True)
class _Change:
    field: str
    session: str
    value: dict[str, Any]

    @classmethod
    def read(cls, entry: Any, change: Any) -> _Change:
        value = as_dict(dig(change, "value"))
        session = name(dig(value, "metadata", "phone_number_id")) or name(dig(entry, "id"))
        return cls(name(dig(change, "field")) or "", session or "", value)

    def events(self) -> Iterator[ChannelEvent]:
        match self.field:
            case "messages":
                yield from (self._message(each, own=False) for each in self._all("messages"))
                for status in self._all("statuses"):
                    yield from self._status(status)
                yield from (read_error(self.session, each) for each in self._all("errors"))
            case "smb_message_echoes":
                yield from (self._message(each, own=True) for each in self._all("message_echoes"))
            case "user_preferences":
                yield from (self._preference(each) for each in self._all("user_preferences"))
            case _:
                yield read_account_change(self.session, self.field, self.value)

    def _message(self, message: dict[str, Any], *, own: bool) -> ChannelEvent:
        side = "to" if own else "from"
        person = self._person(message.get(side), message.get(f"{side}_user_id"))
        native_id = _id(message.get("id"))
        if message.get("group_id"):
            return self._ignored("group")
        if message.get("type") == "system":  # it may have no sender
            return self._system(message)
        if person is None or native_id is None:
            return self._ignored("unknown_address" if native_id else "unreadable")
        if person.chat == _address(dig(self.value, "metadata", "display_phone_number")):
            return self._ignored("own_chat")
        match message.get("type"):
            case "reaction" | "edit" | "revoke":
                return self._message_change(message, native_id, person, own=own)
            case "request_welcome":
                return self._ignored("protocol")
        content_type, body, content = read_content(message)
        return MessageEvent(
            session=self.session,
            native_id=native_id,
            chat=person.chat,
            alternate=person.alternate,
            sender=(_address(message.get("from")) or "me") if own else person.chat,
            from_me=own,
            source_is_api=False,
            text=body,
            content_type=content_type,
            content=content,
            reply_to=_id(dig(message, "context", "id")),
            sent_at=read_timestamp(message.get("timestamp")),
            push_name=None if own else person.name,
        )

    def _message_change(
        self, message: dict[str, Any], native_id: str, person: _Person, *, own: bool
    ) -> ChannelEvent:
        kind = message["type"]
        sent_at = read_timestamp(message.get("timestamp"))
        target = _id(dig(message, kind, "message_id|original_message_id"))
        if target is None:
            return self._ignored("target_unknown")
        common: dict[str, Any] = {
            "session": self.session,
            "chat": person.chat,
            "alternate": person.alternate,
            "from_me": own,
        }
        if kind == "revoke":
            return RevokedEvent(native_id=target, **common)
        if kind == "edit":
            _, body, _ = read_content(as_dict(dig(message, "edit", "message")))
            return EditedEvent(
                native_id=target, edit_id=native_id, text=body, sent_at=sent_at, **common
            )
        emoji = text(dig(message, "reaction", "emoji"), 32)
        return ReactionEvent(
            native_id=native_id, target_id=target, emoji=emoji, sent_at=sent_at, **common
        )

    def _system(self, message: dict[str, Any]) -> ChannelEvent:
        """Read a change of number. Meta omits the numbers of a user who hides them."""
        system = as_dict(message.get("system"))
        sender = message.get("from")
        new = (_address(dig(system, "wa_id|new_wa_id")), of_user_id(system.get("user_id")))
        old_user_id = system.get("previous_user_id") or message.get("from_user_id") or sender
        current = [each for each in new if each]
        previous = [
            each for each in (_address(sender), of_user_id(old_user_id)) if each and each not in new
        ]
        if not current or not previous or system.get("type") == "customer_identity_changed":
            return self._ignored("protocol")
        return AddressChangedEvent(
            session=self.session,
            chat=current[0],
            user_id=next(iter(current[1:]), None),
            alternate=previous[0],
            previous_user_id=next(iter(previous[1:]), None),
            sent_at=read_timestamp(message.get("timestamp")),
        )

    def _status(self, status: dict[str, Any]) -> Iterator[ChannelEvent]:
        person = self._person(status.get("recipient_id"), status.get("recipient_user_id"))
        for event in read_status(self.session, status, person.chat if person else None):
            yield event
            if (
                person
                and isinstance(event, StatusEvent)
                and event.error_code == "marketing_opt_out"
            ):
                yield self._marketing(person, status, allowed=False)

    def _preference(self, preference: dict[str, Any]) -> ChannelEvent:
        person = self._person(preference.get("wa_id"), preference.get("user_id"))
        allowed = _PREFERENCES.get(name(preference.get("value")) or "")
        if person is None or allowed is None or preference.get("category") != "marketing_messages":
            return self._ignored("not_used")
        return self._marketing(person, preference, allowed=allowed)

    def _marketing(self, person: _Person, source: dict[str, Any], *, allowed: bool) -> ChannelEvent:
        return MarketingPreferenceEvent(
            session=self.session,
            chat=person.chat,
            alternate=person.alternate,
            allowed=allowed,
            sent_at=read_timestamp(source.get("timestamp")),
        )

    def _person(self, raw_phone: Any, raw_user_id: Any) -> _Person | None:
        """Identify a customer, completing their addresses from their entry in ``contacts``."""
        phone = _address(raw_phone)
        user = of_user_id(raw_user_id) or of_user_id(raw_phone)
        display_name = None
        for contact in self._all("contacts"):
            its_phone = _address(contact.get("wa_id"))
            its_user = of_user_id(contact.get("user_id"))
            if (phone and phone == its_phone) or (user and user == its_user):
                phone = phone or its_phone
                user = user or its_user
                display_name = name(dig(contact, "profile", "name|username"))
                break
        if (chat := phone or user) is None:
            return None
        short_name = display_name and display_name[:_MAX_PUSH_NAME_LENGTH].rstrip()
        return _Person(chat, user if phone else None, short_name)

    def _all(self, key: str) -> list[dict[str, Any]]:
        return [as_dict(each) for each in as_list(self.value.get(key))]

    def _ignored(self, reason: str) -> ChannelEvent:
        return IgnoredEvent(session=self.session, reason=reason, event=self.field)


def _address(phone: Any) -> ChatAddress | None:
    return of_phone(phone) if isinstance(phone, str) else None


def _id(value: Any) -> str | None:
    return text(value, _MAX_ID_LENGTH)
