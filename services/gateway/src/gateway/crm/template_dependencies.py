"""FastAPI dependencies for WhatsApp templates."""

from typing import Annotated

from fastapi import Depends, Request

from commerce_agent.application.services.whatsapp_templates.chat_templates import ChatTemplates
from commerce_agent.application.services.whatsapp_templates.template_service import (
    WhatsAppTemplateService,
)
from gateway.crm.dependencies import get_container, helpdesk_for


async def get_whatsapp_templates(request: Request) -> WhatsAppTemplateService:
    return get_container(request).whatsapp_templates


async def get_chat_templates(request: Request) -> ChatTemplates:
    return (await helpdesk_for(request)).chat_templates


WhatsAppTemplates = Annotated[WhatsAppTemplateService, Depends(get_whatsapp_templates)]
ChatTemplatesDep = Annotated[ChatTemplates, Depends(get_chat_templates)]
