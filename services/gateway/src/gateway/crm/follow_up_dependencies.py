"""FastAPI dependencies for follow-ups."""

from typing import Annotated

from fastapi import Depends, Request

from gateway.container import FollowUpServices
from gateway.crm.dependencies import helpdesk_for


async def get_follow_ups(request: Request) -> FollowUpServices:
    return (await helpdesk_for(request)).follow_ups


FollowUps = Annotated[FollowUpServices, Depends(get_follow_ups)]
