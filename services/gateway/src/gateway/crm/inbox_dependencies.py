"""FastAPI dependencies for the inbox's counts, the AI's pause and messages that staff begin."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.infrastructure.persistence.conversations.inbox_queries import SqlInboxQueries
from gateway.application.services.conversations.outreach import Outreach
from gateway.crm.dependencies import get_container, helpdesk_for
from shared.kernel.clock import utc_now


async def get_inbox_queries(request: Request) -> SqlInboxQueries:
    return (await helpdesk_for(request)).inbox_queries


async def get_ai_pause(request: Request) -> AiPauseService:
    return get_container(request).ai_pause


async def get_outreach(request: Request) -> Outreach:
    container, helpdesk = get_container(request), await helpdesk_for(request)
    return Outreach(
        conversations=helpdesk.conversations,
        conversation_queries=helpdesk.conversation_queries,
        channels=container.channel_queries,
        customers=container.customer_queries,
        tenants=container.tenant_queries,
        products=container.product_queries,
        orders=container.order_queries,
        payments=container.payments,
        payment_settings=container.payment_settings,
        now=utc_now,
    )


InboxCounts = Annotated[SqlInboxQueries, Depends(get_inbox_queries)]
AiPause = Annotated[AiPauseService, Depends(get_ai_pause)]
OutreachDep = Annotated[Outreach, Depends(get_outreach)]
