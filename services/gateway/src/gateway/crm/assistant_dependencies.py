"""FastAPI dependency for the staff assistant."""

from typing import Annotated

from fastapi import Depends, Request

from gateway.application.services.assistant.facts import ReplyFacts
from gateway.application.services.assistant.jobs import AssistantJobs
from gateway.application.services.assistant.staff_assistant import StaffAssistant
from gateway.crm.dependencies import get_container, helpdesk_for


async def get_assistant(request: Request) -> StaffAssistant:
    container, helpdesk = get_container(request), await helpdesk_for(request)
    return StaffAssistant(
        conversations=helpdesk.conversation_queries,
        tenants=container.tenant_queries,
        facts=ReplyFacts(
            knowledge=container.knowledge.search,
            catalogue=container.catalogue_search,
            orders=container.order_queries,
        ),
        jobs=AssistantJobs(
            submissions=container.job_submissions,
            watcher=container.job_watch,
            open_jobs=container.open_jobs,
            open_models=container.open_models,
        ),
    )


Assistant = Annotated[StaffAssistant, Depends(get_assistant)]
