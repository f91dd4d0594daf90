"""FastAPI dependencies for a shop's custom tools."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.application.services.custom_tools.tool_caller import CustomToolCaller
from commerce_agent.application.services.custom_tools.tool_service import CustomToolService
from gateway.crm.dependencies import get_container


async def get_custom_tools(request: Request) -> CustomToolService:
    return get_container(request).custom_tools


async def get_tool_caller(request: Request) -> CustomToolCaller:
    return get_container(request).tool_caller


CustomTools = Annotated[CustomToolService, Depends(get_custom_tools)]
ToolCaller = Annotated[CustomToolCaller, Depends(get_tool_caller)]
