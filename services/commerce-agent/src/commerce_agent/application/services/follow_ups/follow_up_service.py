"""Staff actions on follow-ups: their settings, and scheduling, cancelling or sending one."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Final

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.follow_ups.dispatcher import (
    NothingInStock,
    fill_template,
    queue_follow_up,
)
from commerce_agent.application.services.notifications.send import (
    NothingToSend,
    customer_values,
    respect_opt_out,
    service_window,
)
from commerce_agent.application.services.quick_reply_service import ReplyIncomplete, expand
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.template import MarketingNotAccepted
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.follow_up import (
    FollowUp,
    FollowUpClosed,
    FollowUpNotFound,
    SkipReason,
)
from commerce_agent.domain.entities.ticket import TicketLinks
from commerce_agent.domain.services.customer_texts.follow_ups import (
    DEFAULT_TEXTS,
    PLACEHOLDERS,
    validate_follow_up_text,
)
from commerce_agent.domain.services.quiet_hours import after_quiet_hours
from commerce_agent.domain.services.text.splitting import split_message
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.follow_up_rules import (
    FollowUpKind,
    FollowUpRule,
    FollowUpRules,
)
from commerce_agent.domain.value_objects.ids import FollowUpId
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import ConversationId, TenantId, new_id

_MAX_LEAD_TIME: Final = timedelta(days=365)


class BadSendTime(Invalid):
    code = "bad_send_time"
    message = "Choose a time in the future, at most a year from now."


class TemplateNeeded(Conflict):
    code = "follow_up_needs_template"
    message = "By then the 24-hour window is closed. Choose an earlier time or a template."


class UnusableTemplate(Invalid):
    code = "follow_up_template_unusable"
    message = "The number has no approved template of this name whose variables can be filled."


class FollowUpPrevented(Conflict):
    """``data['reason']`` is a `SkipReason`."""

    code = "follow_up_prevented"
    message = "This follow-up may not be sent now."


@dataclass(frozen=True, slots=True)
class FollowUpService:
    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def schedule(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        *,
        send_at: datetime,
        actor: str,
        is_unconditional: bool = False,
        template: str = "",
    ) -> FollowUp:
        """Schedule a message without changing the conversation's owner.

        A time within quiet hours moves to their end. Quick replies are expanded now, as in
        `ConversationService.send_as_staff`.

        Raises:
            ConversationNotFound, BadSendTime, NothingToSend, ReplyIncomplete, RecipientOptedOut,
            TemplateNeeded, UnusableTemplate, MarketingNotAccepted: nothing is scheduled.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            at = await uow.now()
            if not timedelta(0) < send_at - at <= _MAX_LEAD_TIME:
                raise BadSendTime
            respect_opt_out(await uow.customers.get(conversation.customer_id))
            message = FollowUp.plan(
                FollowUpId(new_id()),
                FollowUpKind.SCHEDULED,
                tenant_id=tenant_id,
                conversation_id=conversation.id,
                due_at=after_quiet_hours(await uow.tenants.get(tenant_id), send_at),
                at=at,
            )
            expanded = await _expanded(uow, conversation, text, staff=actor)
            message.write(
                expanded, author=actor, template=template, is_unconditional=is_unconditional
            )
            await _require_sendable(uow, conversation, message)
            uow.follow_ups.add(message)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)
        return message

    async def cancel(self, tenant_id: TenantId, follow_up_id: FollowUpId) -> None:
        """Cancel a follow-up of any kind. Raises `FollowUpNotFound`, `FollowUpClosed`."""
        async with self.uow(tenant_id) as uow:
            conversation, follow_up = await _lock(uow, follow_up_id)
            follow_up.cancel(at=await uow.now())
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation.id)

    async def send_now(self, tenant_id: TenantId, follow_up_id: FollowUpId) -> None:
        """Queue a follow-up without waiting for its time or the end of quiet hours.

        Raises:
            FollowUpNotFound, FollowUpClosed, FollowUpPrevented, WindowClosed: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            conversation, follow_up = await _lock(uow, follow_up_id)
            if not follow_up.state.is_open:
                raise FollowUpClosed
            if obstacle := await uow.follow_ups.find_obstacle(follow_up):
                raise FollowUpPrevented(reason=obstacle.value)
            try:
                await queue_follow_up(uow, conversation, follow_up, at=await uow.now())
            except NothingInStock as error:
                raise FollowUpPrevented(reason=SkipReason.SOLD_OUT.value) from error
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation.id)


async def _lock(uow: UnitOfWork, follow_up_id: FollowUpId) -> tuple[Conversation, FollowUp]:
    conversation_id = await uow.follow_ups.find_conversation(follow_up_id)
    conversation = await uow.conversations.find(conversation_id) if conversation_id else None
    if conversation is None:
        raise FollowUpNotFound
    return conversation, await uow.follow_ups.get(follow_up_id)


async def _expanded(uow: UnitOfWork, conversation: Conversation, text: str, *, staff: str) -> str:
    links = TicketLinks(conversation_id=conversation.id, customer_id=conversation.customer_id)
    expanded = await expand(uow, text.strip(), links, staff=staff)
    if expanded.missing:
        raise ReplyIncomplete(missing=", ".join(expanded.missing))
    if not split_message(to_whatsapp(expanded.text)):
        raise NothingToSend
    return expanded.text


async def _require_sendable(uow: UnitOfWork, conversation: Conversation, message: FollowUp) -> None:
    """Refuse a message that the 24-hour window is certain to stop."""
    if message.template:
        tenant = await uow.tenants.get(message.tenant_id)
        customer = await uow.customers.get(conversation.customer_id)
        values = customer_values(tenant, customer) | {"message": message.text}
        fill = partial(fill_template, uow, conversation, message.template, values, tenant.language)
        if not await fill(allows_marketing=customer.accepts_marketing):
            raise MarketingNotAccepted if await fill(allows_marketing=True) else UnusableTemplate
    elif not message.is_unconditional:  # a reply would reopen the window, but also stop the message
        window = await service_window(uow, conversation)
        if not window.is_open or (window.closes_at and window.closes_at <= message.due_at):
            raise TemplateNeeded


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
