"""Generates four weeks of the demo shop's history in one transaction."""

import random
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import Table, text, update

from ai_platform.demo.history.broadcasts import Broadcasts, subscribe_most
from ai_platform.demo.history.chats import Chats
from ai_platform.demo.history.phone_sale import play_phone_sale
from ai_platform.demo.history.plan import STAFF, Visit, plan_visits, texts
from ai_platform.demo.history.sales import Sales
from commerce_agent.application.services.payments.escalations import escalate_to_staff
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.label import Label
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.quick_reply import QuickReply, ReplyDraft
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.domain.entities.ticket_template import TemplateDraft, TicketTemplate
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.follow_up_rules import DEFAULT_RULES
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.infrastructure.persistence.base.bulk import (
    insert_many,
    recordset,
    rows_statement,
)
from commerce_agent.infrastructure.persistence.conversations.repository import (
    SqlConversationRepository,
)
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tables import conversations, customers
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ChannelId, TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database

_COUNT_USAGE: Final = text(
    """
    INSERT INTO llm_usage (tenant_id, day, tokens, cost_nanos, calls)
    SELECT tenant_id, CAST(created_at AT TIME ZONE :zone AS date),
           sum((body ->> 'tokens_in')::bigint + (body ->> 'tokens_out')::bigint),
           sum((body ->> 'cost_nanos')::bigint), count(*)
    FROM turn_steps WHERE tenant_id = :tenant AND kind = 'model' GROUP BY 1, 2
    ON CONFLICT (tenant_id, day) DO UPDATE
    SET tokens = excluded.tokens, cost_nanos = excluded.cost_nanos, calls = excluded.calls
    """
)


class _BackdatedUnitOfWork(SqlUnitOfWork):
    """A unit of work whose services act at the time ``at``."""

    at: datetime | None = None

    async def now(self) -> datetime:
        return self.at or await super().now()


async def write_history(database: Database, tenant_id: TenantId, channel_id: ChannelId) -> None:
    """Fill a new demo shop with customers, chats, orders and tickets up to the present."""
    rng = random.Random(12)
    async with _BackdatedUnitOfWork(database, tenant_id) as uow:
        tenant = await uow.tenants.get(tenant_id)
        now = (await uow.now()).astimezone(ZoneInfo(tenant.timezone))
        owner = next((member.id for member in await uow.members.active()), None)
        visits = plan_visits(tenant_id, now, rng)
        first_visits = {visit.customer: visit.at for visit in reversed(visits)}
        labels = _add_presets(uow, tenant_id, visits[0].at)
        subscribe_most(first_visits)
        for customer in first_visits:
            uow.customers.add(customer)
        await uow.flush()

        sales = Sales(uow, tenant, rng)
        await sales.write(visits)
        await _backdate_departures(uow)
        await uow.customers.count_orders(customer.id for customer in first_visits)

        repository = SqlConversationRepository(uow.tx.connection, tenant_id)
        chat_of = {
            customer: await repository.open(channel_id, customer.id, address=customer.addresses[0])
            for customer in first_visits
        }
        chats = Chats(labels, now, rng)
        broadcasts = Broadcasts(tenant, channel_id, now)
        first_after = next(visit for visit in visits if visit.at > broadcasts.at)
        for visit in visits:
            if visit is first_after:
                broadcasts.play(chats, chat_of)
            chats.play(visit, chat_of[visit.customer])
        oldest = min(chat_of.values(), key=lambda chat: chat.last_message_at or now)
        proposal = await play_phone_sale(uow, chats, oldest, currency=tenant.currency, now=now)
        latest = chat_of[visits[-1].customer]
        latest.assign(owner, "", actor=STAFF, at=latest.last_message_at or now)
        events = [*sales.events, *chats.events, *await repository.flush()]
        uow.tx.record(*sorted(events, key=lambda event: event.occurred_at))
        for table, rows in chats.rows.items():
            await insert_many(uow.tx.connection, table, rows)
        uow.proposals.add(proposal)
        await broadcasts.write(uow)
        await uow.tx.connection.execute(
            _COUNT_USAGE, {"tenant": tenant_id, "zone": tenant.timezone}
        )
        await _backdate(uow, customers, {each.id: at for each, at in first_visits.items()})
        await _backdate(uow, conversations, {chat_of[c].id: at for c, at in first_visits.items()})

        chats_by_time = [(visit, chat_of[visit.customer]) for visit in visits]
        await _add_tickets(uow, tenant, chats_by_time, owner, now)
        await _escalate_surplus(uow, sales.payment_of)
        for days_ago in (1, 2, 3):  # recorded payments have no provider to compare with
            await uow.reconciliations.close(now.date() - timedelta(days=days_ago))
        await uow.flush()  # first, so that the history's events plan no follow-ups
        rules = {kind: replace(rule, enabled=True) for kind, rule in DEFAULT_RULES.items()}
        tenant.set_follow_up_rules(rules, at=now)
        await uow.commit()


def _add_presets(uow: SqlUnitOfWork, tenant_id: TenantId, at: datetime) -> dict[str, Label]:
    """Add the quick replies, ticket templates and labels. Return the labels by name."""
    for shortcut, content in texts()["quick_replies"]:
        reply = ReplyDraft(shortcut=shortcut, content=content)
        uow.quick_replies.add(QuickReply.create(tenant_id, reply))
    for fields in texts()["ticket_templates"]:
        template = TemplateDraft(**fields | {"priority": TicketPriority(fields["priority"])})
        uow.ticket_templates.add(TicketTemplate.create(template, tenant_id=tenant_id, at=at))
    labels = {fields[0]: Label.create(tenant_id, *fields) for fields in texts()["labels"]}
    for label in labels.values():
        uow.labels.add(label)
    return labels


async def _add_tickets(
    uow: _BackdatedUnitOfWork,
    tenant: Tenant,
    chats: Sequence[tuple[Visit, Conversation]],
    owner: UserId | None,
    now: datetime,
) -> None:
    comments = []
    for fields in texts()["tickets"]:
        opened = uow.at = now - timedelta(hours=fields["hours_ago"])
        chat = next(chat for visit, chat in reversed(chats) if visit.at < opened)
        status = TicketStatus(fields["status"])
        draft = TicketDraft(
            subject=fields["subject"],
            priority=TicketPriority(fields["priority"]),
            links=TicketLinks(conversation_id=chat.id, customer_id=chat.customer_id),
            assignee=None if status is TicketStatus.OPEN else owner,
        )
        ticket = await open_ticket(uow, draft, opened_by=STAFF)
        at = opened + timedelta(minutes=5)
        sla = tenant.sla
        ticket.record_first_reply(actor=STAFF, sla=sla, at=at)
        comment = ticket.comment(fields["comment"], public=False, author=STAFF, sla=sla, at=at)
        comments.append((ticket, comment))
        ticket.move(status, actor=STAFF, sla=sla, at=at)
        ticket.tick(sla=sla, at=now)
    await uow.flush()
    for ticket, comment in comments:
        await uow.tickets.comment(ticket, comment)


async def _escalate_surplus(uow: _BackdatedUnitOfWork, payments: Mapping[Order, Payment]) -> None:
    for order, payment in payments.items():
        if payment.balance.unapplied:
            uow.at = payment.created_at
            await escalate_to_staff(
                uow,
                order,
                payment,
                PaymentIssue.SURPLUS,
                received=Money(payment.balance.captured, order.currency),
                refund=Money(payment.balance.unapplied, order.currency),
            )


async def _backdate_departures(uow: SqlUnitOfWork) -> None:
    """Let goods leave on the day of their sale. A trigger has given all of them the present."""
    await uow.flush()
    gone = update(orders).filter_by(tenant_id=uow.tx.tenant_id)
    gone = gone.where(orders.c.marked_left_at.is_not(None))
    await uow.tx.connection.execute(gone.values(marked_left_at=orders.c.confirmed_at))


async def _backdate(uow: SqlUnitOfWork, table: Table, created: Mapping[UUID, datetime]) -> None:
    """Set the creation time of rows whose repository leaves it to the database."""
    statement = rows_statement(
        f"UPDATE {table.name} t SET created_at = r.created_at"  # noqa: S608 - our own tables
        f" FROM {recordset(table, ('id', 'created_at'))}"
        " WHERE t.tenant_id = :tenant AND t.id = r.id"
    )
    rows = [{"id": row_id, "created_at": at} for row_id, at in created.items()]
    await uow.tx.connection.execute(statement, {"tenant": uow.tx.tenant_id, "rows": rows})
