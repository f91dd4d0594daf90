"""WhatsApp template entity: a message that Meta approves for use outside the 24-hour window."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any, Final, TypeAlias

from commerce_agent.domain.events.whatsapp_template_events import WhatsAppTemplateStatusChanged
from commerce_agent.domain.services.customer_texts.order_notifications import (
    PLACEHOLDERS,
    NotificationKind,
)
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.domain.value_objects.whatsapp_templates import (
    HEADER_PREFIX,
    BadTemplateVariable,
    TemplateContent,
)
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, TenantId, new_id

TemplateValues: TypeAlias = Mapping[str, str | None]
"""Values by variable name. ``None`` is a field that is known and empty, and is sent as a dash."""

FIELD_EXAMPLES: Final[Mapping[str, str]] = {**PLACEHOLDERS, "phone": "+6281234567890"}
"""The variables that are filled from the shop, the customer and the order, with examples."""

_NAME = re.compile(rf"[a-z0-9_]{{1,{limits.TEMPLATE_NAME}}}")
_LANGUAGE = re.compile(r"[a-z]{2,3}(_[A-Z]{2})?")
_VARIABLE = re.compile(r"[a-z0-9_]{1,60}")


class WhatsAppTemplateNotFound(NotFound):
    code = "whatsapp_template_not_found"
    message = "There is no such WhatsApp template."


class WhatsAppTemplateExists(Conflict):
    code = "whatsapp_template_exists"
    message = "This number already has a template with this name and language."


class BadTemplateName(Invalid):
    code = "bad_template_name"
    message = "A template's name may contain only lower-case letters, digits and underscores."


class BadTemplateLanguage(Invalid):
    code = "bad_template_language"
    message = "The language must be a code such as id, en or en_US."


class TemplateNotSendable(Conflict):
    code = "template_not_sendable"
    message = "Only an approved template that consists of text can be sent."


class TemplateVariablesMissing(Invalid):
    """``data['names']`` lists the variables."""

    code = "template_variables_missing"
    message = "Some variables of the template have no value."


class FilledTemplateTooLong(Invalid):
    code = "filled_template_too_long"
    message = "With these values the template is longer than 1024 characters."


class MarketingNotAccepted(Conflict):
    code = "marketing_template_not_accepted"
    message = "This is a marketing template, and the customer has not agreed to receive promotions."


class UnfitForNotification(Invalid):
    code = "template_unfit_for_notification"
    message = (
        "A notification needs a template that is not a promotion and whose variables are all "
        "filled from the order or the customer."
    )


class TemplateCategory(StrEnum):
    UTILITY = "utility"
    MARKETING = "marketing"
    AUTHENTICATION = "authentication"


class TemplateStatus(StrEnum):
    """The state of Meta's review. A ``deleted`` template is kept for what refers to it."""

    PENDING = "pending"
    APPROVED = "approved"
    REJECTED = "rejected"
    PAUSED = "paused"
    DISABLED = "disabled"
    DELETED = "deleted"


@dataclass(frozen=True, slots=True, kw_only=True)
class FilledTemplate:
    """A template with its values, ready to be queued."""

    text: str
    """What the customer will read."""
    payload: Mapping[str, Any]
    """The ``media`` of the send."""


class WhatsAppTemplate(Aggregate):
    """One language of a template of one number. Meta owns its text, category and status."""

    id: WhatsAppTemplateId
    tenant_id: TenantId
    channel_id: ChannelId
    name: str
    language: str
    category: TemplateCategory
    content: TemplateContent
    status: TemplateStatus = TemplateStatus.PENDING
    reason: str = ""
    """Meta's reason for a rejection."""
    native_id: str | None = None
    fields: Mapping[str, str] = field(default_factory=dict)
    """The variable that fills each slot. A slot without an entry is its own variable."""
    notification: NotificationKind | None = None
    """The order notification that this template replaces outside the window."""
    version: int = 1

    @classmethod
    def draft(
        cls,
        *,
        tenant_id: TenantId,
        channel_id: ChannelId,
        name: str,
        language: str,
        category: TemplateCategory,
        content: TemplateContent,
    ) -> WhatsAppTemplate:
        """Create a template from a text with named variables, such as ``Hi {{name}}, …``.

        Raises:
            BadTemplateName, BadTemplateLanguage: see also `TemplateContent.validated`.
        """
        if not _NAME.fullmatch(name):
            raise BadTemplateName
        if not _LANGUAGE.fullmatch(language):
            raise BadTemplateLanguage
        numbered, fields = content.validated().numbered()
        return cls(
            id=WhatsAppTemplateId(new_id()),
            tenant_id=tenant_id,
            channel_id=channel_id,
            name=name,
            language=language,
            category=category,
            content=numbered,
            fields=fields,
        )

    @property
    def key(self) -> tuple[str, str]:
        """What identifies it at Meta, within its number."""
        return self.name, self.language

    @property
    def base_language(self) -> str:
        """The language without its region: ``en`` for ``en_US``."""
        return self.language.partition("_")[0]

    @property
    def is_sendable(self) -> bool:
        return self.status is TemplateStatus.APPROVED and self.content.is_supported

    @property
    def is_marketing(self) -> bool:
        """True if it needs marketing consent. Meta may change the category after approving it."""
        return self.category is TemplateCategory.MARKETING

    @property
    def variables(self) -> tuple[str, ...]:
        """The names for which `fill` needs a value."""
        return tuple(dict.fromkeys(self.variable_of(slot) for slot in self.content.slots))

    @property
    def text(self) -> str:
        """The message with its variables by name."""
        return self.content.render(lambda slot: f"{{{{{self.variable_of(slot)}}}}}")

    def variable_of(self, slot: str) -> str:
        return self.fields.get(slot, slot)

    def map_fields(self, fields: Mapping[str, str]) -> None:
        """Choose the variable of some slots. Raises `BadTemplateVariable`."""
        for slot, variable in fields.items():
            if slot not in self.content.slots or not _VARIABLE.fullmatch(variable):
                raise BadTemplateVariable(slot=slot)
        self.fields = {**self.fields, **fields}

    def use_for(self, notification: NotificationKind | None) -> None:
        """Make it stand for an order notification, or for none. Raises `UnfitForNotification`."""
        is_fillable = set(self.variables) <= FIELD_EXAMPLES.keys()
        if notification and not (is_fillable and self.category is TemplateCategory.UTILITY):
            raise UnfitForNotification
        self.notification = notification

    def update_from(self, listed: WhatsAppTemplate, *, at: datetime) -> None:
        """Take over what Meta lists now. Its text may have been edited there."""
        if listed.content.slots != self.content.slots:
            self.fields = {}  # the placeholders may now mean something else
        self.content = listed.content
        self.category = listed.category
        self.native_id = listed.native_id
        self.reason = listed.reason
        self.set_status(listed.status, at=at)

    def set_status(self, status: TemplateStatus, *, at: datetime) -> None:
        if status is not self.status:
            self.status = status
            self._record(
                WhatsAppTemplateStatusChanged(
                    tenant_id=self.tenant_id,
                    occurred_at=at,
                    template_id=self.id,
                    channel_id=self.channel_id,
                    status=status.value,
                )
            )

    def example_of(self, slot: str) -> str:
        """Return a sample value, which Meta's review asks for."""
        variable = self.variable_of(slot)
        return _parameter(FIELD_EXAMPLES.get(variable, variable))

    def preview(self, values: TemplateValues | None = None) -> str:
        """Render the message, with an example or the variable's name where a value is missing."""
        known = {**FIELD_EXAMPLES, **(values or {})}
        names = {name: known.get(name, f"[{name}]") for name in self.variables}
        return self.content.render(lambda slot: _parameter(names[self.variable_of(slot)]))

    def fill(self, values: TemplateValues) -> FilledTemplate:
        """Fill in the variables.

        Raises:
            TemplateNotSendable: it is not approved, or needs more than text.
            TemplateVariablesMissing: ``values`` lacks a variable.
            FilledTemplateTooLong: WhatsApp would refuse the result.
        """
        if not self.is_sendable:
            raise TemplateNotSendable
        if missing := [name for name in self.variables if name not in values]:
            raise TemplateVariablesMissing(
                Detail("no value for: %(names)s", names=", ".join(missing)), names=missing
            )
        content = self.content
        texts = {slot: _parameter(values[self.variable_of(slot)]) for slot in content.slots}
        if len(content.render_body(texts.__getitem__)) > limits.TEMPLATE_BODY:
            raise FilledTemplateTooLong
        parts = {
            "header": {key: texts[HEADER_PREFIX + key] for key in content.header_keys},
            "body": {key: texts[key] for key in content.body_keys},
        }
        payload = {
            "type": "template",
            "name": self.name,
            "language": self.language,
            "components": [_component(kind, part) for kind, part in parts.items() if part],
        }
        return FilledTemplate(text=content.render(texts.__getitem__), payload=payload)

    def approve_in_simulator(self) -> None:
        """Approve a simulated channel's new template, which nobody reviews. There is no event."""
        self.status = TemplateStatus.APPROVED

    def take_usage_of(self, submitted: WhatsAppTemplate) -> None:
        """Take the fields and the notification that staff chose when they submitted it."""
        self.fields = submitted.fields
        self.notification = submitted.notification


def fill_best(
    templates: Iterable[WhatsAppTemplate],
    values: TemplateValues,
    language: str,
    *,
    allows_marketing: bool,
) -> FilledTemplate | None:
    """Fill the first template that can be sent, preferring those in ``language``."""
    allowed = (each for each in templates if allows_marketing or not each.is_marketing)
    for template in sorted(allowed, key=lambda each: each.base_language != language):
        with suppress(TemplateNotSendable, TemplateVariablesMissing, FilledTemplateTooLong):
            return template.fill(values)
    return None


def _parameter(value: str | None) -> str:
    """Make a value one line: Meta refuses line breaks, tabs, runs of spaces and empty values."""
    lines = (
        tidy_line(each, max_length=limits.TEMPLATE_BODY) for each in (value or "").splitlines()
    )
    return ", ".join(each for each in lines if each) or "-"


def _component(kind: str, texts: Mapping[str, str]) -> dict[str, Any]:
    parameters = [
        {"type": "text", "text": text} | ({} if key.isdigit() else {"parameter_name": key})
        for key, text in texts.items()
    ]
    return {"type": kind, "parameters": parameters}
