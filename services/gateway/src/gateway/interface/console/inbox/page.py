"""Load and render the inbox and its parts, with the signed-in member's visibility."""

from collections.abc import Set
from datetime import datetime
from typing import Annotated, Any, Final, TypeAlias

from fastapi import Depends
from starlette.responses import Response

from commerce_agent.application.queries.conversation_queries import (
    ConversationRow,
)
from commerce_agent.application.queries.follow_up_queries import FollowUpFilter
from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.whatsapp_templates import ServiceWindow
from gateway.domain.entities.api_key import Scope
from gateway.domain.value_objects.features import Feature
from gateway.interface.console.inbox.filters import PAGE_SIZE, CurrentFilter
from gateway.interface.console.inbox.timeline import load_timeline
from gateway.interface.console.orders.balances import balance_of
from gateway.interface.console.orders.photos import line_photos
from gateway.interface.console.proposals.cards import load_cards
from gateway.interface.console.view import View, get_view
from gateway.interface.http.console_session import CurrentSession
from shared.kernel.ids import ConversationId

TemplateContext: TypeAlias = dict[str, Any]

_PANEL_ITEMS: Final = 5
"""The number of the customer's latest orders, tickets and follow-ups in the side panel."""
_VIEW: Final = Depends(get_view)


class InboxPage:
    """Queries run one after another, so that one page never holds several connections."""

    def __init__(self, session: CurrentSession, wanted: CurrentFilter, view: View = _VIEW) -> None:
        self.view = view
        self.tenant_id = session.tenant_id
        self.member_id = session.session.user_id
        self._filter = wanted
        self._conversations = view.helpdesk.conversation_queries
        self._customers = view.services.customer_queries
        self._orders = view.services.order_queries
        self._tickets = view.helpdesk.ticket_queries
        self._helpdesk = view.helpdesk.helpdesk_queries
        self._channels = view.services.channel_queries
        self._staff = view.services.staff
        self._inbox = view.helpdesk.inbox_queries
        self._templates = view.helpdesk.chat_templates
        self._follow_ups = view.helpdesk.follow_ups.queries

    async def page(self, conversation_id: ConversationId | None = None) -> Response:
        """Render the whole inbox, optionally with one chat open, or only the list's tabs."""
        if self.view.region:
            return await self._with_features("_tabs", await self._tabs())
        status = await self.view.status()
        values = await self._tabs() | await self._rows() | {"status": status, "conversation": None}
        if conversation_id:
            values |= await self._chat(conversation_id, status.unused_features)
        labels = [label for label, _ in await self._helpdesk.labels(self.tenant_id)]
        return await self.view.page("console/inbox/page.html", filter_labels=labels, **values)

    async def rows(self, cursor: str | None) -> Response:
        """Render one page of the list."""
        return await self._with_features("_rows", await self._rows(cursor))

    async def chat(self, conversation_id: ConversationId) -> Response:
        """Render the open chat with its side panel."""
        return self._fragment("_chat", await self._chat(conversation_id, await self.view.hidden()))

    async def header(self, conversation_id: ConversationId) -> Response:
        """Render the chat's title, state and actions."""
        return await self._with_features("_header", await self._header(conversation_id))

    async def thread(
        self,
        conversation_id: ConversationId,
        *,
        count: int = PAGE_SIZE,
        cursor: str | None = None,
        before: datetime | None = None,
    ) -> Response:
        """Render the latest messages, or with ``cursor`` and ``before`` earlier ones."""
        values = await self._thread(conversation_id, count, cursor, before)
        return self._fragment("_thread", values)

    async def upcoming(self, conversation_id: ConversationId) -> Response:
        """Render the decisions of the chat's basket, its proposals and its scheduled follow-ups."""
        values = await self._upcoming(await self.conversation(conversation_id))
        return self.view.fragment("console/follow_ups/_upcoming.html", **values)

    async def about(self, conversation_id: ConversationId) -> Response:
        """Render the side panel, or the one section of it that is asked for."""
        conversation = await self.conversation(conversation_id)
        has_tickets = self.view.region in (None, "panel-tickets")
        hidden = await self.view.hidden() if has_tickets else frozenset()
        values = {"conversation": conversation} | await self._panel(conversation, hidden)
        return self._fragment("_panel", values | {"only": self.view.region})

    async def conversation(self, conversation_id: ConversationId) -> ConversationRow:
        """Raises `ConversationNotFound`, also for one that the member may not see."""
        return await self._conversations.get(self.tenant_id, conversation_id)

    async def window(self, conversation: ConversationRow) -> ServiceWindow:
        return await self._templates.window(
            self.tenant_id, conversation.channel_id, conversation.id
        )

    def _fragment(self, name: str, values: TemplateContext) -> Response:
        return self.view.fragment(f"console/inbox/{name}.html", **values)

    async def _with_features(self, name: str, values: TemplateContext) -> Response:
        """Render a fragment that asks which features are shown."""
        return self._fragment(name, values | {"hidden": await self.view.hidden()})

    def _known(self) -> Set[str]:
        """The revisions of the list items that the browser has already."""
        return set(self.view.request.headers.get("x-known", "").split())

    async def _tabs(self) -> TemplateContext:
        filters = self._filter.for_all_tabs()
        return {
            "filter": self._filter,
            "unprocessed": await self._inbox.unprocessed_messages(self.tenant_id),
            "counts": await self._inbox.counts(self.tenant_id, filters, self.member_id),
            "mentions": await self._inbox.unread_mentions(self.tenant_id, self.member_id),
        }

    async def _rows(self, cursor: str | None = None) -> TemplateContext:
        filters = self._filter.tab.narrow(self._filter.for_all_tabs(), self.member_id)
        rows = await self._conversations.list(
            self.tenant_id, filters, limit=self._filter.count, cursor=cursor
        )
        channels = () if rows.data else (await self._channels.list(self.tenant_id)).data
        return {
            "filter": self._filter,
            "rows": rows,
            "known": self._known(),
            "mentions": await self._inbox.unread_mentions(self.tenant_id, self.member_id),
            "channels": [channel for channel in channels if channel.active],
            "has_simulator": self.view.services.settings.http.simulator_enabled,
        }

    async def _header(self, conversation_id: ConversationId) -> TemplateContext:
        return {
            "conversation": await self.conversation(conversation_id),
            "mentions": await self._inbox.unread_mentions(self.tenant_id, self.member_id),
        }

    async def _chat(self, conversation_id: ConversationId, hidden: Set[str]) -> TemplateContext:
        values = await self._header(conversation_id)
        if self.view.region is None and self.view.caller.may(Scope.ORDERS_READ):
            await self.view.helpdesk.readings.read_when_quiet(self.tenant_id, conversation_id)
        quick_replies = await self._helpdesk.quick_replies(self.tenant_id, limit=200)
        draft = await self._conversations.draft(self.tenant_id, conversation_id, self.member_id)
        account = await self.view.services.payment_accounts.default(self.tenant_id)
        is_test = values["conversation"].is_test
        return {
            **values,
            **await self._thread(conversation_id, PAGE_SIZE),
            **await self._panel(values["conversation"], hidden),
            **await self._upcoming(values["conversation"]),
            "only": None,
            "has_payment_links": is_test or (account and not account.simulated_only),
            "window": await self.window(values["conversation"]),
            "draft": draft,
            "quick_replies": [reply for reply in quick_replies.data if reply.active],
        }

    async def _thread(
        self,
        conversation_id: ConversationId,
        count: int,
        cursor: str | None = None,
        before: datetime | None = None,
    ) -> TemplateContext:
        thread = await load_timeline(
            self._conversations, self.tenant_id, conversation_id, count, cursor, before
        )
        names: dict[str, str] = {}
        if any(entry.event for entry in thread.data):
            labels = await self._helpdesk.labels(self.tenant_id)
            names |= {str(label.id): label.name for label, _ in labels}
            names |= {str(each.id): each.name for each in await self._staff.list(self.tenant_id)}
        return {
            "chat_url": f"/console/inbox/{conversation_id}",
            "thread": thread,
            "names": names,
            "known": self._known(),
        }

    async def _upcoming(self, conversation: ConversationRow) -> TemplateContext:
        follow_up_filter = FollowUpFilter(conversation_id=conversation.id, is_open=True)
        follow_ups = await self._follow_ups.list(self.tenant_id, follow_up_filter)
        values: TemplateContext = {"upcoming": follow_ups.data, "baskets": (), "proposals": ()}
        if self.view.caller.may(Scope.ORDERS_READ):
            baskets = await self._orders.list(
                self.tenant_id, customer_id=conversation.customer_id, status=OrderStatus.DRAFT
            )
            unpaid = await self._orders.list(
                self.tenant_id, customer_id=conversation.customer_id, status=OrderStatus.CONFIRMED
            )
            values["baskets"] = baskets.data
            values["with_deal"] = [order for order in unpaid.data if order.waiting_deal]
            values["proposals"] = await load_cards(self.view, conversation.id)
        return values

    async def _panel(self, conversation: ConversationRow, hidden: Set[str]) -> TemplateContext:
        tenant_id = self.tenant_id
        customer_id = conversation.customer_id
        only = self.view.region
        values: TemplateContext = {"hidden": hidden, "balance": None}
        if only in (None, "panel-customer", "panel-orders"):
            values["customer"] = await self._customers.get(tenant_id, customer_id)
        if only in (None, "panel-team"):
            values["members"] = [
                each for each in await self._staff.list(tenant_id) if each.is_assignable
            ]
            values["participants"] = await self._conversations.participants(
                tenant_id, conversation.id
            )
        if only in (None, "panel-labels"):
            values["labels"] = await self._helpdesk.labels_on(tenant_id, conversation.id)
            values["shop_labels"] = [label for label, _ in await self._helpdesk.labels(tenant_id)]
        if only in (None, "panel-orders"):
            values["orders"] = await self._orders.list(
                tenant_id, customer_id=customer_id, limit=_PANEL_ITEMS
            )
            values["photos"] = await line_photos(self.view, *values["orders"].data)
            if values["orders"].data:
                values["balance"] = await balance_of(self.view, values["customer"])
        if only in (None, "panel-tickets"):
            filters = TicketFilter(
                customer_id=customer_id,
                unsolved=True if Feature.TICKETS in hidden else None,
                include_duplicates=Feature.TEAM not in hidden,
            )
            values["tickets"] = await self._tickets.list(tenant_id, filters, limit=_PANEL_ITEMS)
        if only in (None, "panel-follow-ups"):
            follow_up_filter = FollowUpFilter(conversation_id=conversation.id)
            latest = (await self._follow_ups.list(tenant_id, follow_up_filter)).data
            values["follow_ups"] = [
                each for at, each in enumerate(latest) if at < _PANEL_ITEMS or each.is_open
            ]
        return values


CurrentInboxPage = Annotated[InboxPage, Depends()]
