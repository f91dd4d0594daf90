"""``/console/settings/tools``: the tools that a shop gives its agent."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Any, Final
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.ports.custom_tools import ToolFailure
from commerce_agent.domain.services.custom_tools import BadToolArguments, BadToolSchema
from commerce_agent.domain.value_objects import custom_tool
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.settings.webhooks import secret_dialog
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import N_, _
from gateway.interface.schemas.custom_tools import CustomToolBody, TimeoutSeconds, ToolTrialResponse
from shared.kernel import limits
from shared.kernel.json_codec import decode_json

URL: Final = "/console/settings/tools"
router = console_router(URL, Scope.WEBHOOKS_WRITE)

_FAILURES: Final = {
    ToolFailure.TIMEOUT: N_("No answer came within the time limit."),
    ToolFailure.UNREACHABLE: N_("The address could not be reached"),
    ToolFailure.ADDRESS_REFUSED: N_("The address is not public, or does not use HTTPS."),
    ToolFailure.BAD_STATUS: N_("The answer was an error or a redirect."),
    ToolFailure.TOO_LARGE: N_("The answer is larger than 8 KB."),
}
_EXAMPLE_SCHEMA: Final = {
    "type": "object",
    "properties": {"date": {"type": "string", "format": "date"}},
    "required": ["date"],
}
_EMPTY_VALUES: Final = {"integer": 1, "number": 1, "boolean": False, "array": [], "object": {}}


class ToolForm(FormModel):
    name: str = Field(max_length=limits.TYPED_TOOL_NAME)
    description: str = Field(min_length=1, max_length=limits.TOOL_DESCRIPTION)
    url: str = Field(max_length=limits.URL)
    parameters: str = Field(default='{"type": "object"}', max_length=limits.TOOL_JSON)
    timeout_seconds: TimeoutSeconds = custom_tool.DEFAULT_TIMEOUT_SECONDS
    active: bool = False
    auth_header: str = Field(default="", max_length=limits.HEADER)
    auth_value: str = Field(default="", max_length=limits.TOOL_CREDENTIAL)
    amount_words: str = Field(default="", max_length=limits.RAW_TEXT)
    link_hosts: str = Field(default="", max_length=limits.RAW_TEXT)

    def body(self) -> CustomToolBody:
        """Convert to the REST body, whose `definition` validates the rest."""
        parsed: dict[str, Any] = {
            "name": "_".join(self.name.lower().split()),
            "parameters": _json_object("parameters", self.parameters),
            "amount_words": _comma_separated(self.amount_words),
            "link_hosts": _comma_separated(self.link_hosts),
        }
        return CustomToolBody.model_construct(**(self.model_dump() | parsed))


class TrialForm(FormModel):
    arguments: str = Field(default="{}", max_length=limits.TOOL_JSON)


@router.get("")
async def tools_page(view: CurrentView) -> Response:
    return await view.page(
        "console/tools/list.html", tools=await view.services.custom_tools.list(view.tenant_id)
    )


@router.get("/new")
async def new_tool_dialog(view: CurrentView) -> Response:
    return view.fragment("console/tools/form.html", tool=None, schema=_EXAMPLE_SCHEMA)


@router.post("")
async def create_tool(view: CurrentView, form: Annotated[ToolForm, Form()]) -> Response:
    with _errors_on_fields():
        secret, _tool = await view.services.custom_tools.create(
            view.tenant_id, form.body().definition(), auth_value=form.auth_value
        )
    hint = _("The receiving program uses it to check that a call comes from your shop.")
    return secret_dialog(view, secret, hint)


@router.get("/{tool_id}")
async def tool_page(view: CurrentView, tool_id: UUID) -> Response:
    tool = await view.services.custom_tools.get(view.tenant_id, tool_id)
    properties = decode_json(tool.definition.parameters)["properties"]
    example = {name: _EMPTY_VALUES.get(str(p.get("type")), "") for name, p in properties.items()}
    return await view.page("console/tools/tool.html", tool=tool, example=example)


@router.get("/{tool_id}/edit")
async def tool_dialog(view: CurrentView, tool_id: UUID) -> Response:
    tool = await view.services.custom_tools.get(view.tenant_id, tool_id)
    return view.fragment("console/tools/form.html", tool=tool, schema=tool.definition.parameters)


@router.post("/{tool_id}")
async def update_tool(
    view: CurrentView, tool_id: UUID, form: Annotated[ToolForm, Form()]
) -> Response:
    with _errors_on_fields():
        definition = form.body().definition()
        await view.services.custom_tools.update(
            view.tenant_id, tool_id, definition, auth_value=form.auth_value
        )
    return done(_("Saved"), reload=True)


@router.post("/{tool_id}/try")
async def try_tool(
    view: CurrentView, tool_id: UUID, form: Annotated[TrialForm, Form()]
) -> Response:
    arguments = _json_object("arguments", form.arguments)
    with errors_on("arguments", BadToolArguments):
        trial = ToolTrialResponse.of(
            await view.services.tool_caller.try_out(view.tenant_id, tool_id, arguments)
        )
    return view.fragment("console/tools/trial.html", trial=trial, failures=_FAILURES)


@router.post("/{tool_id}/secret")
async def rotate_tool_secret(view: CurrentView, tool_id: UUID) -> Response:
    secret, _tool = await view.services.custom_tools.rotate_secret(view.tenant_id, tool_id)
    return secret_dialog(view, secret, _("The old secret stays valid for one more day."))


@router.post("/{tool_id}/delete")
async def delete_tool(view: CurrentView, tool_id: UUID) -> Response:
    await view.services.custom_tools.delete(view.tenant_id, tool_id)
    return done(_("Tool deleted."), go_to=URL)


@contextmanager
def _errors_on_fields() -> Iterator[None]:
    with (
        errors_on("name", custom_tool.BadToolName, custom_tool.ToolNameTaken),
        errors_on("url", custom_tool.BadToolUrl),
        errors_on("parameters", BadToolSchema),
        errors_on("auth_header", custom_tool.BadToolAuth),
        errors_on("link_hosts", custom_tool.BadLinkHost),
    ):
        yield


def _line_of_error(text: str) -> int:
    """Ask the standard library's parser, which counts lines."""
    try:
        json.loads(text)
    except (ValueError, RecursionError) as error:
        return getattr(error, "lineno", 1)
    return 1


def _json_object(field: str, text: str) -> dict[str, Any]:
    try:
        value = decode_json(text)
    except ValueError as error:
        message = _("This is not valid JSON. Check line %(line)s.", line=_line_of_error(text))
        raise FieldError(field, message) from error
    if not isinstance(value, dict):
        raise FieldError(field, _("Enter a JSON object, in curly braces."))
    return value


def _comma_separated(text: str) -> list[str]:
    return [part.strip() for part in text.split(",") if part.strip()]
