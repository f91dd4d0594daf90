"""Adapters for Meta's Graph API: numbers, attachments and templates."""

import hmac
import re
from collections.abc import AsyncIterator, Awaitable, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final

from commerce_agent.application.ports.channels import FileGone, FileReference, NumberCheck
from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.application.services.inbound.attachments import MAX_ATTACHMENT_BYTES
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.template import (
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from commerce_agent.infrastructure.payment.wire import read_nested, read_text
from shared.channels.json_fields import as_list, dig, name, number
from shared.kernel.ids import new_id
from shared.security.crypto import KeyRing
from shared.security.outbound import open_client
from shared.whatsapp_cloud.errors import Failure, MetaRefused, MetaUnavailable, Remedy
from shared.whatsapp_cloud.graph import GraphClient
from shared.whatsapp_cloud.health import read_block, read_messaging_limit


@dataclass(frozen=True, slots=True)
class GraphClients:
    """Opens Graph API clients with SSRF protection."""

    keys: KeyRing
    allow_hosts: Sequence[str]
    timeout: timedelta

    @asynccontextmanager
    async def open(self, tenant: Tenant, channel: Channel) -> AsyncIterator[GraphClient]:
        """Open a client with the channel's token. Raises `BadChannel` for another kind."""
        account = ChannelSecrets.of(tenant, self.keys).cloud_account(channel)
        async with open_client(self.allow_hosts, timeout=self.timeout) as http:
            yield GraphClient(http, account, self.timeout)


_LIMIT_FIELD: Final = "whatsapp_business_manager_messaging_limit"
_NUMBER_FIELDS: Final = {"fields": "display_phone_number,verified_name,platform_type,health_status"}
_UNREGISTERED: Final = ("NOT_APPLICABLE", "ON_PREMISE")


@dataclass(frozen=True, slots=True)
class GraphCloudNumbers:
    """Implements `CloudNumbers`."""

    clients: GraphClients

    async def connect(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        app_secret = ChannelSecrets.of(tenant, self.clients.keys).webhook_secret(channel)
        async with self.clients.open(tenant, channel) as graph:
            return await _or_failed_check(_connect(graph, app_secret))

    async def read_health(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        async with self.clients.open(tenant, channel) as graph:
            return await _or_failed_check(_read_number(graph))

    async def register(self, tenant: Tenant, channel: Channel, pin: str) -> None:
        async with self.clients.open(tenant, channel) as graph:
            body = {"messaging_product": "whatsapp", "pin": pin}
            await graph.request("POST", f"{graph.account.phone_number_id}/register", json=body)


async def _or_failed_check(check: Awaitable[NumberCheck]) -> NumberCheck:
    try:
        return await check
    except MetaRefused as error:
        return NumberCheck(problem=error.failure.reason, detail=error.detail)


async def _read_number(graph: GraphClient) -> NumberCheck:
    request = graph.request("GET", graph.account.phone_number_id, params=_NUMBER_FIELDS)
    number = await _failing_as("wrong_number_id", request)
    block = read_block(number.get("health_status"))
    found = NumberCheck(
        phone=name(number.get("display_phone_number")),
        verified_name=name(number.get("verified_name")),
        problem=block.reason if block else None,
        detail=block.detail if block else None,
        is_limited=dig(number, "health_status", "can_send_message") == "LIMITED",
        messaging_limit=await _read_limit(graph),
    )
    is_unregistered = number.get("platform_type") in _UNREGISTERED
    return replace(found, problem="number_not_registered") if is_unregistered else found


async def _read_limit(graph: GraphClient) -> int | None:
    """Ask for the limit alone, because a field that Meta does not know fails the whole request."""
    try:
        params = {"fields": _LIMIT_FIELD}
        number = await graph.request("GET", graph.account.phone_number_id, params=params)
    except MetaRefused, MetaUnavailable:
        return None  # the last known limit stays
    return read_messaging_limit(number.get(_LIMIT_FIELD))


async def _connect(graph: GraphClient, app_secret: str) -> NumberCheck:
    number_id = graph.account.phone_number_id
    account_id = graph.account.business_account_id
    found = await _read_number(graph)
    listing = graph.request("GET", f"{account_id}/phone_numbers", params={"limit": "100"})
    numbers = as_list((await _failing_as("wrong_account_id", listing)).get("data"))
    if number_id not in (dig(each, "id") for each in numbers):
        return replace(found, problem="wrong_account_id", detail=None)
    # Meta verifies this proof, so a wrong secret shows now and not as rejected webhooks later.
    proof = hmac.new(app_secret.encode(), graph.account.access_token.encode(), "sha256").hexdigest()
    proof_request = graph.request("GET", number_id, params={"appsecret_proof": proof})
    await _failing_as("wrong_app_secret", proof_request)
    await _failing_as("permission_missing", graph.request("POST", f"{account_id}/subscribed_apps"))
    return found


async def _failing_as(problem: str, request: Awaitable[dict[str, Any]]) -> dict[str, Any]:
    """Name the setting that a request tests, if Meta refuses it as merely invalid."""
    try:
        return await request
    except MetaRefused as error:
        if error.failure.remedy is not Remedy.FAIL:
            raise
        failure = Failure(reason=problem, remedy=Remedy.FAIL, detail=error.detail)
        raise MetaRefused(failure) from error


_MEDIA_ID: Final = re.compile(r"[0-9A-Za-z_-]{1,128}")


@dataclass(frozen=True, slots=True)
class CloudChannelFiles:
    """A `ChannelFiles` for Cloud API numbers."""

    clients: GraphClients

    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        if wanted.path is None or not _MEDIA_ID.fullmatch(wanted.path):
            raise FileGone
        async with self.clients.open(tenant, channel) as graph:
            try:
                return await _download(graph, wanted.path)
            except MetaRefused as error:
                if error.failure.remedy is Remedy.HOLD:  # the shop may still renew its token
                    raise MetaUnavailable(error.failure) from error
                raise FileGone from error


async def _download(graph: GraphClient, media_id: str) -> bytes:
    """Ask for a fresh URL on each attempt, because one is valid for five minutes only."""
    params = {"phone_number_id": graph.account.phone_number_id}
    media = await graph.request("GET", media_id, params=params)
    if (number(media.get("file_size")) or 0) > MAX_ATTACHMENT_BYTES:
        raise FileGone
    return await graph.download(str(media.get("url")), max_bytes=MAX_ATTACHMENT_BYTES)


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
            response = (
                {"status": "PENDING"} | body | await graph.request("POST", _path(graph), json=body)
            )
        return replace(
            draft,
            native_id=read_text(response, "id") or None,
            status=_status(response),
            category=_category(response),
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
    reason = read_text(listed, "rejected_reason")
    category = _category(listed)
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
    header = parts.get("HEADER", {})
    buttons = _objects(parts.get("BUTTONS", {}), "buttons")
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
