"""Meta's message template API, and its format of a template."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.whatsapp_template import (
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from commerce_agent.domain.value_objects.template_content import TemplateContent
from commerce_agent.infrastructure.payment.wire import read_nested, read_text
from commerce_agent.infrastructure.whatsapp_cloud.graph_clients import GraphClients
from shared.kernel.ids import new_id
from shared.whatsapp_cloud.errors import Failure, MetaUnavailable, Remedy
from shared.whatsapp_cloud.graph import GraphClient

_FIELDS: Final = "id,name,language,category,status,rejected_reason,components"
_PAGE_SIZE: Final = 100
_MAX_PAGES: Final = 60
"""A business account has at most 6,000 templates."""
_STATUSES: Final[Mapping[str, TemplateStatus]] = {
    "APPROVED": TemplateStatus.APPROVED,
    "PENDING": TemplateStatus.PENDING,
    "IN_APPEAL": TemplateStatus.PENDING,
    "REJECTED": TemplateStatus.REJECTED,
    "PAUSED": TemplateStatus.PAUSED,
    "PENDING_DELETION": TemplateStatus.DELETED,
    "DELETED": TemplateStatus.DELETED,
}
"""Any other status, such as ``ARCHIVED`` or ``LIMIT_EXCEEDED``, counts as disabled."""
_PLAIN_BUTTONS: Final = ("QUICK_REPLY", "URL", "PHONE_NUMBER")


@dataclass(frozen=True, slots=True)
class MetaTemplateCatalog:
    """A `TemplateCatalog` on the Graph API."""

    clients: GraphClients

    async def list(self, tenant: Tenant, channel: Channel) -> Sequence[WhatsAppTemplate]:
        found: list[dict[str, Any]] = []
        query = {"fields": _FIELDS, "limit": str(_PAGE_SIZE)}
        async with self.clients.open(tenant, channel) as graph:
            for _ in range(_MAX_PAGES):
                page = await graph.request("GET", _path(graph), params=query)
                if not isinstance(page.get("data"), list):
                    break
                found += _objects(page, "data")
                paging = read_nested(page, "paging")
                if "next" not in paging:
                    return [_read_template(channel, each) for each in found]
                query["after"] = read_text(read_nested(paging, "cursors"), "after")
        # A partial list would make the missing templates count as deleted.
        detail = "Meta: the list of templates is incomplete"
        raise MetaUnavailable(
            Failure(reason="meta_unavailable", remedy=Remedy.RETRY, detail=detail)
        )

    async def submit(
        self, tenant: Tenant, channel: Channel, draft: WhatsAppTemplate
    ) -> WhatsAppTemplate:
        body = {
            "name": draft.name,
            "language": draft.language,
            "category": draft.category.upper(),
            "components": _write_components(draft),
        }
        async with self.clients.open(tenant, channel) as graph:
            answer = (
                {"status": "PENDING"} | body | await graph.request("POST", _path(graph), json=body)
            )
        return replace(
            draft,
            native_id=read_text(answer, "id") or None,
            status=_status(answer),
            category=_category(answer),
        )

    async def delete(self, tenant: Tenant, channel: Channel, template: WhatsAppTemplate) -> None:
        # With the name alone, Meta deletes every language.
        query = {"name": template.name, "hsm_id": template.native_id or "0"}
        async with self.clients.open(tenant, channel) as graph:
            await graph.request("DELETE", _path(graph), params=query)


def _path(graph: GraphClient) -> str:
    return f"{graph.account.business_account_id}/message_templates"


def _write_components(draft: WhatsAppTemplate) -> list[dict[str, Any]]:
    content = draft.content
    body: dict[str, Any] = {"type": "BODY", "text": content.body}
    if content.body_keys:  # Meta's reviewers need an example of each variable
        body["example"] = {"body_text": [[draft.example_of(key) for key in content.body_keys]]}
    buttons = [{"type": "QUICK_REPLY", "text": text} for text in content.buttons]
    components = (
        ({"type": "HEADER", "format": "TEXT", "text": content.header}, content.header),
        (body, content.body),
        ({"type": "FOOTER", "text": content.footer}, content.footer),
        ({"type": "BUTTONS", "buttons": buttons}, buttons),
    )
    return [component for component, is_used in components if is_used]


def _read_template(channel: Channel, listed: dict[str, Any]) -> WhatsAppTemplate:
    reason, category = read_text(listed, "rejected_reason"), _category(listed)
    content = _read_content(_objects(listed, "components"))
    if category is TemplateCategory.AUTHENTICATION:
        content = replace(content, is_supported=False)
    return WhatsAppTemplate(
        id=WhatsAppTemplateId(new_id()),
        tenant_id=channel.tenant_id,
        channel_id=channel.id,
        name=read_text(listed, "name"),
        language=read_text(listed, "language"),
        category=category,
        content=content,
        status=_status(listed),
        reason="" if reason == "NONE" else reason,
        native_id=read_text(listed, "id") or None,
    )


def _read_content(components: Sequence[dict[str, Any]]) -> TemplateContent:
    parts = {read_text(each, "type").upper(): each for each in components}
    header, buttons = parts.get("HEADER", {}), _objects(parts.get("BUTTONS", {}), "buttons")
    return TemplateContent(
        header=read_text(header, "text"),
        body=read_text(parts.get("BODY", {}), "text"),
        footer=read_text(parts.get("FOOTER", {}), "text"),
        buttons=tuple(read_text(each, "text") for each in buttons),
        is_supported=parts.keys() <= {"HEADER", "BODY", "FOOTER", "BUTTONS"}
        and header.get("format", "TEXT") == "TEXT"
        and all(
            each.get("type") in _PLAIN_BUTTONS and "{{" not in read_text(each, "url")
            for each in buttons
        ),
    )


def _status(template: dict[str, Any]) -> TemplateStatus:
    return _STATUSES.get(read_text(template, "status").upper(), TemplateStatus.DISABLED)


def _category(template: dict[str, Any]) -> TemplateCategory:
    """Read the category. An unknown one counts as marketing, which needs the customer's consent."""
    written = read_text(template, "category").lower()
    return next((each for each in TemplateCategory if each == written), TemplateCategory.MARKETING)


def _objects(parent: dict[str, Any], key: str) -> list[dict[str, Any]]:
    found = parent.get(key)
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []
