"""Ingestion of the shop's own messages: echoes of sends, automatic replies and typed messages."""

from dataclasses import dataclass
from datetime import timedelta

from commerce_agent.application.ports.conversations.message_store import (
    ANSWERS_AI,
    AUTOMATIC,
    THROUGH_API,
    NewMessage,
)
from commerce_agent.application.ports.conversations.send_store import EchoedSend
from commerce_agent.application.ports.inbound import ReceivedEvent
from commerce_agent.application.services.conversations.assisted_chats import apply_mode
from commerce_agent.application.services.conversations.earlier_messages import (
    request_earlier_messages,
)
from commerce_agent.application.services.conversations.masking import mask_event
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.inbound.auto_replies import recognise_auto_reply
from commerce_agent.application.services.inbound.broadcast_lists import load_broadcasts
from commerce_agent.application.services.inbound.customer_messages import (
    chat_line,
    effective_sent_at,
    open_conversation,
)
from commerce_agent.application.services.inbound.out_of_order_events import (
    apply_out_of_order_events,
)
from commerce_agent.application.services.inbound.phone_replies import (
    answers_ai,
    mark_read_on_phone,
    pass_answer_to_ai,
    take_over_by_phone,
)
from commerce_agent.application.services.inbound.privacy import OWN_CHAT
from commerce_agent.application.services.inbound.private_contacts import PRIVATE
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.services.inbound.send_statuses import apply_ack
from commerce_agent.application.tasks import schedule_download
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.events.conversation_events import MessageReceived, SendProgressed
from commerce_agent.domain.services.ai_modes import has_simulated_owner
from commerce_agent.domain.services.turn_rules import ECHO_WINDOW, is_recovered
from commerce_agent.domain.value_objects.ids import MessageId
from shared.alerts import ALERT_MARK
from shared.channels.events import MessageEvent
from shared.channels.quotes import QUOTED_MEDIA
from shared.kernel.ids import new_id


@dataclass(frozen=True, slots=True)
class OutgoingMessageIngestor:
    """Separates echoes of the platform's sends from messages typed on the phone. Callers commit."""

    call_window: timedelta
    """The time after a send is claimed in which its call to the channel may still be running."""

    async def take(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        addresses: tuple[str, ...],
    ) -> IngestResult:
        """Store an outgoing message, or match it to the send that it echoes.

        It counts as typed on the phone only if it did not come through the API, its id matches no
        send, and no send whose outcome is or recently was unknown has the same text.
        """
        echo = await self._echo_by_id(uow, channel, event)
        if echo is None:
            if await _is_for_member(uow, channel, event, addresses):
                return ignored("alert_phone")
            customer = await find_or_create_customer(
                uow, channel.tenant_id, addresses, as_of=event.sent_at, in_test_chat=channel.is_test
            )
            if customer.is_private:
                return ignored(PRIVATE)
            if channel.is_own(customer.addresses):
                return ignored(OWN_CHAT)
            conversation = await open_conversation(uow, channel, customer, addresses)
            echo = await self._echo_by_text(uow, conversation, event)
            if echo is None:
                await request_earlier_messages(uow, channel, customer, conversation)
                await load_broadcasts(uow, channel, customer, conversation)
                event = mask_event(event)  # only now, because an echo is found by its text
                return await self._store(uow, channel, arrival, event, conversation, customer)
        await self._record_echo(uow, channel, event, echo)
        return stored_result(echo.conversation_id, "echo")

    async def _echo_by_id(
        self, uow: UnitOfWork, channel: Channel, event: MessageEvent
    ) -> EchoedSend | None:
        conversation_id = await uow.sends.find_conversation(channel.id, event.native_id)
        if conversation_id is None:
            return None
        await uow.conversations.find(conversation_id)
        return await uow.sends.echo(channel.id, event.native_id, call_window=self.call_window)

    async def _echo_by_text(
        self, uow: UnitOfWork, conversation: Conversation, event: MessageEvent
    ) -> EchoedSend | None:
        if event.text is None:
            return None
        return await uow.sends.echo_by_text(
            conversation.id,
            event.native_id,
            event.text,
            call_window=self.call_window,
            memory=ECHO_WINDOW,
        )

    async def _record_echo(
        self, uow: UnitOfWork, channel: Channel, event: MessageEvent, echo: EchoedSend
    ) -> None:
        for stored_event in await uow.out_of_order.take(channel.id, event.native_id):
            if stored_event.kind == "ack":
                await apply_ack(uow, channel, event.native_id, stored_event.body["level"])
        uow.tx.record(
            SendProgressed(
                tenant_id=channel.tenant_id,
                conversation_id=echo.conversation_id,
                occurred_at=await uow.now(),
                send_id=echo.id,
            )
        )

    async def _store(
        self,
        uow: UnitOfWork,
        channel: Channel,
        arrival: ReceivedEvent,
        event: MessageEvent,
        conversation: Conversation,
        customer: Customer,
    ) -> IngestResult:
        now = await uow.now()
        await apply_mode(uow, conversation, at=now)
        sent_at = effective_sent_at(event, arrival)
        recovered = is_recovered(sent_at=sent_at, now=now)
        message_id = MessageId(new_id())
        marks: dict[str, object] = {}
        if event.source_is_api:
            marks[THROUGH_API] = True
        elif has_simulated_owner(channel, customer):
            pass  # that phone sends no greetings, and a visitor who plays both sides is quick
        elif detection := await recognise_auto_reply(
            uow, conversation, chat_line(message_id, event, arrival)
        ):
            marks[AUTOMATIC] = detection.value
        elif event.text and not recovered and await answers_ai(uow, conversation, sent_at=sent_at):
            marks[ANSWERS_AI] = True
        is_typed = THROUGH_API not in marks and AUTOMATIC not in marks
        # a customer's Status, to which the shop replied, is not stored
        content = {key: value for key, value in event.content.items() if key != QUOTED_MEDIA}
        stored = await uow.messages.add(
            NewMessage(
                id=message_id,
                channel_id=channel.id,
                conversation_id=conversation.id,
                direction="out",
                native_id=event.native_id,
                sender=event.sender,
                content_type=event.content_type.value,
                body=event.text,
                content=content | marks,
                reply_to=event.reply_to,
                inbox_id=arrival.id,
                inbox_sequence=arrival.sequence,
                recovered=recovered or arrival.from_gap_repair,
                sent_at=sent_at,
                received_at=arrival.received_at,
            )
        )
        if not stored:
            return ignored("duplicate")
        await schedule_download(uow, message_id, content)
        await apply_out_of_order_events(
            uow, channel, conversation, message_id, event.native_id, own=True
        )
        is_latest = sent_at >= (conversation.last_message_at or sent_at)
        if is_typed and (is_latest or not recovered):
            conversation.attend(at=now)
        conversation.record_activity(sent_at)
        if is_typed:  # WhatsApp's times have whole seconds
            conversation.record_staff_message(min(sent_at + timedelta(seconds=1), now))
            await mark_read_on_phone(uow, conversation, until=sent_at)
        if ANSWERS_AI in marks:
            await pass_answer_to_ai(uow, conversation, now=now)
        elif is_typed and (conversation.is_assisted or not recovered):
            await take_over_by_phone(uow, conversation, message_id, sent_at=sent_at, now=now)
        if is_typed:
            await schedule_reading(uow, conversation, at=now, by_staff=True)
        uow.tx.record(
            MessageReceived(
                tenant_id=conversation.tenant_id,
                conversation_id=conversation.id,
                occurred_at=now,
                message_id=message_id,
                direction="out",
                recovered=recovered,
            )
        )
        return stored_result(conversation.id)


async def _is_for_member(
    uow: UnitOfWork, channel: Channel, event: MessageEvent, addresses: tuple[str, ...]
) -> bool:
    """Check for an alert, or for a note to an alert number that is no customer's."""
    if channel.capabilities.simulated or not await uow.alert_phones.includes(addresses):
        return False
    is_alert = (event.text or "").startswith(ALERT_MARK)
    return is_alert or not await uow.customers.owners_of(addresses)
