"""SQL storage for a shop's custom notification templates."""

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert as upsert

from commerce_agent.application.ports.notifications import NotificationTemplate
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import notice_templates
from shared.persistence.mapping import from_row


class SqlNotificationTemplateStore(TenantStore):
    """SQL implementation of `NotificationTemplateStore`."""

    async def find(self, occasion: NotificationKind, language: str) -> NotificationTemplate | None:
        return next(iter(await self._select(occasion=occasion.value, language=language)), None)

    async def all(self) -> Sequence[NotificationTemplate]:
        return await self._select()

    async def put(self, template: NotificationTemplate) -> None:
        values = {"text": template.text, "is_sent": template.is_sent}
        key = {"occasion": template.occasion.value, "language": template.language}
        await self._connection.execute(
            upsert(notice_templates)
            .values(tenant_id=self._tenant_id, **key, **values)
            .on_conflict_do_update(index_elements=["tenant_id", *key], set_=values)
        )

    async def remove(self, occasion: NotificationKind, language: str) -> None:
        await self._delete_rows(notice_templates, occasion=occasion.value, language=language)

    async def _select(self, **key: str) -> list[NotificationTemplate]:
        query = select(notice_templates).filter_by(tenant_id=self._tenant_id, **key)
        rows = (await self._connection.execute(query)).mappings()
        return [from_row(NotificationTemplate, row, is_usual=False) for row in rows]
