"""Keeping a shop's own words for its notices."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from commerce_agent.application.ports.notice_templates import NotificationTemplate
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    PLACEHOLDERS,
    NotificationKind,
    render_notification,
    validate_notification_template,
)
from commerce_agent.domain.value_objects.language import Language
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class NotificationTemplateService:
    """One template for each occasion and language; where a shop has none, the usual one."""

    uow: UnitOfWorkFactory

    async def list(self, tenant_id: TenantId) -> Sequence[NotificationTemplate]:
        """All that are in force."""
        async with self.uow(tenant_id) as uow:
            own = {(each.occasion, each.language): each for each in await uow.notices.all()}
        return [
            own.get((occasion, language)) or _usual(occasion, language)
            for occasion in NotificationKind
            for language in DEFAULT_TEMPLATES[occasion]
        ]

    async def put(
        self,
        tenant_id: TenantId,
        occasion: NotificationKind,
        language: Language,
        *,
        text: str | None,
        is_sent: bool = True,
    ) -> NotificationTemplate:
        """Say it so from now on; without a text in the usual words, which is for switching it off.

        Raises:
            BadText, InvalidTemplate, UnknownPlaceholder: as `checked`.
        """
        usual = _usual(occasion, language)
        kept = replace(
            usual,
            text=validate_notification_template(text) if text else usual.text,
            is_sent=is_sent,
            is_usual=False,
        )
        async with self.uow(tenant_id) as uow:
            await uow.notices.put(kept)
            await uow.commit()
        return kept

    async def reset(
        self, tenant_id: TenantId, occasion: NotificationKind, language: Language
    ) -> NotificationTemplate:
        """Go back to the usual words."""
        async with self.uow(tenant_id) as uow:
            await uow.notices.remove(occasion, language)
            await uow.commit()
        return _usual(occasion, language)

    def preview(self, text: str, language: Language, values: Mapping[str, str | None]) -> str:
        """What a customer would read, with examples for what ``values`` leave out.

        Raises:
            BadText, InvalidTemplate, UnknownPlaceholder: as `checked`.
        """
        return render_notification(
            validate_notification_template(text), {**PLACEHOLDERS, **values}, language
        )


def _usual(occasion: NotificationKind, language: str) -> NotificationTemplate:
    text = DEFAULT_TEMPLATES[occasion][language]
    return NotificationTemplate(occasion=occasion, language=language, text=text, is_usual=True)
