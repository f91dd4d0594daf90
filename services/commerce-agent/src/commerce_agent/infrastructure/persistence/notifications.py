"""SQL storage for a shop's custom notification templates."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, delete, select
from sqlalchemy.dialects.postgresql import insert as upsert

from commerce_agent.application.ports.notifications import NotificationTemplate
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import notice_templates


class SqlNotificationTemplateStore(TenantStore):
    """SQL implementation of `NotificationTemplateStore`."""

    async def find(self, occasion: NotificationKind, language: str) -> NotificationTemplate | None:
        row = (
            (
                await self._connection.execute(
                    select(notice_templates).where(*self._key(occasion, language))
                )
            )
            .mappings()
            .one_or_none()
        )
        return None if row is None else _to_template(row)

    async def all(self) -> Sequence[NotificationTemplate]:
        query = select(notice_templates).where(notice_templates.c.tenant_id == self._tenant_id)
        return [_to_template(row) for row in (await self._connection.execute(query)).mappings()]

    async def put(self, template: NotificationTemplate) -> None:
        values = {"text": template.text, "is_sent": template.is_sent}
        key = {"occasion": template.occasion.value, "language": template.language}
        await self._connection.execute(
            upsert(notice_templates)
            .values(tenant_id=self._tenant_id, **key, **values)
            .on_conflict_do_update(index_elements=["tenant_id", *key], set_=values)
        )

    async def remove(self, occasion: NotificationKind, language: str) -> None:
        await self._connection.execute(
            delete(notice_templates).where(*self._key(occasion, language))
        )

    def _key(self, occasion: NotificationKind, language: str) -> tuple[ColumnElement[bool], ...]:
        return (
            notice_templates.c.tenant_id == self._tenant_id,
            notice_templates.c.occasion == occasion.value,
            notice_templates.c.language == language,
        )


def _to_template(row: Mapping[Any, Any]) -> NotificationTemplate:
    return NotificationTemplate(
        occasion=NotificationKind(row["occasion"]),
        language=row["language"],
        text=row["text"],
        is_sent=row["is_sent"],
    )
