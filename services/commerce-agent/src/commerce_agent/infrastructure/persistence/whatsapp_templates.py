"""SQL storage for WhatsApp templates."""

from collections.abc import Sequence
from dataclasses import asdict

from sqlalchemy import Column, Index, Integer, RowMapping, Text, text
from sqlalchemy.dialects.postgresql import JSONB, UUID

from commerce_agent.domain.entities.channels.template import (
    TemplateStatus,
    WhatsAppTemplate,
    WhatsAppTemplateExists,
    WhatsAppTemplateNotFound,
)
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from shared.kernel.ids import ChannelId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    timestamp_column,
)

whatsapp_templates = entity_table(
    "whatsapp_templates",
    Column("channel_id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("language", Text, nullable=False),
    Column("category", Text, nullable=False),
    Column("status", Text, nullable=False),
    Column("reason", Text, nullable=False, server_default=""),
    Column("native_id", Text),
    Column("content", JSONB, nullable=False),
    Column("fields", JSONB, nullable=False, server_default=text("'{}'")),
    Column("notification", Text),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("channels", "channel_id"),
    Index(
        "uq_whatsapp_templates_name",
        "tenant_id",
        "channel_id",
        "name",
        "language",
        unique=True,
        postgresql_where=text("status <> 'deleted'"),
    ),
)


def _to_row(template: WhatsAppTemplate) -> Row:
    return to_row(
        template,
        whatsapp_templates,
        but=("created_at",),
        content=asdict(template.content),
        fields=dict(template.fields),
    )


def _from_row(row: RowMapping) -> WhatsAppTemplate:
    content = row["content"]
    return from_row(
        WhatsAppTemplate,
        row,
        content=TemplateContent(**content | {"buttons": tuple(content["buttons"])}),
    )


class SqlWhatsAppTemplateRepository(OneRowRepository[WhatsAppTemplate]):
    _mapping = AggregateMapping(
        table=whatsapp_templates,
        to_row=_to_row,
        from_row=_from_row,
        missing=WhatsAppTemplateNotFound,
        refusals={"uq_whatsapp_templates_name": WhatsAppTemplateExists},
    )

    async def list(self, channel_id: ChannelId | None = None) -> Sequence[WhatsAppTemplate]:
        where = [whatsapp_templates.c.status != TemplateStatus.DELETED.value]
        if channel_id is not None:
            where.append(whatsapp_templates.c.channel_id == channel_id)
        return sorted(await self._all(*where), key=lambda each: (each.name, each.language))
