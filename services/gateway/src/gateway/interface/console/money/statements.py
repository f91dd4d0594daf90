"""The console page that checks and imports a bank statement.

The file stays in its field and is sent with each step, so neither it nor its password is stored.
"""

import hashlib
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from io import BytesIO
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Form, Response, UploadFile
from pydantic import Field

from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.options import ImportOptions, ListKind
from commerce_agent.application.services.imports.statements.directions import ALL_LINES, SIGNS
from commerce_agent.application.services.imports.statements.errors import (
    AccountRequired,
    BadStatement,
    DirectionRequired,
    InOtherAccount,
    OppositeDirection,
    OtherAccount,
    PasswordRequired,
    WrongFilePassword,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console import import_texts
from gateway.interface.console.forms import FieldError, FormModel, errors_on
from gateway.interface.console.import_texts import FileColumn
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.audit_actor import current_actor

router = console_router("/console/payments/bank/statement", Scope.BANK_READ)


class StatementForm(FormModel):
    """The chosen meaning of each of the ``columns`` is in a numbered field: ``column-0``.

    That of each of the ``words`` is in one such as ``word-0``.
    """

    file: UploadFile
    account: str = Field(default="", max_length=limits.BANK_NUMBER)
    password: str = Field(default="", max_length=limits.PASSWORD_ATTEMPT)
    checked: str = Field(default="", max_length=limits.TOKEN)
    """The digest of the file that the page shows. Another file starts afresh."""
    columns: list[Annotated[str, Field(max_length=limits.RAW_TEXT)]] = Field(
        default=[], max_length=limits.IMPORT_COLUMNS
    )
    words: list[Annotated[str, Field(max_length=limits.NAME)]] = Field(
        default=[], max_length=2 * limits.DIRECTION_WORDS
    )
    """The words of a type column, or the single lines, that the page has asked about."""
    direction_column: str = Field(default="", max_length=limits.RAW_TEXT)
    direction: Literal["", "in", "out"] = ""
    """That of all lines, if the file gives none."""
    import_anyway: bool = False
    save: bool = False


@router.get("")
async def statement_page(view: CurrentView, account: UUID | None = None) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    accounts = await view.services.statements.accounts(view.tenant_id)
    chosen = next((each.number for each in accounts if each.id == account), "")
    return await view.page("console/money/statement.html", accounts=accounts, chosen=chosen)


@router.post("/upload")
async def upload_statement(view: CurrentView, form: Annotated[StatementForm, Form()]) -> Response:
    """Show what the file would add, or add it if that was shown."""
    view.require(Scope.PAYMENTS_RECORD)
    content = await form.file.read()
    if not content:
        raise FieldError("file", _("This file is empty."))
    digest = hashlib.sha256(content).hexdigest()
    is_checked = form.checked == digest
    fields = await view.request.form()
    shown = [FileColumn(name, "") for name in form.columns if is_checked]
    mapping = import_texts.chosen_mapping(shown, fields, {})
    asked = form.direction_column if is_checked else ""
    is_declined = mapping.get(FileColumn(asked, "").key, "direction") != "direction"
    words = form.words if is_checked and not is_declined else []
    meanings = {word: str(fields.get(f"word-{number}", "")) for number, word in enumerate(words)}
    directions = {word: SIGNS[meaning] for word, meaning in meanings.items() if meaning in SIGNS}
    direction = form.direction if is_checked else ""
    if direction:
        directions[ALL_LINES] = SIGNS[direction]
    options = ImportOptions(columns=mapping, directions=directions)
    is_saved = form.save and is_checked
    step = partial(
        _step, view, digest, meanings=meanings, direction_column=asked, direction=direction
    )

    try:
        with (
            errors_on("account", AccountRequired, OtherAccount, InOtherAccount),
            errors_on("file", OppositeDirection),
            errors_on("password", WrongFilePassword),
        ):
            imported = await view.services.statements.import_file(
                view.tenant_id,
                BytesIO(content),
                options=options,
                account_number=form.account,
                password=form.password,
                import_anyway=form.import_anyway or not is_saved,  # the preview asks
                dry_run=not is_saved,
            )
    except PasswordRequired as error:
        if "password" in fields:
            raise FieldError("password", error_message(error)) from error
        response = view.fragment("console/money/_statement_password.html")
        response.headers["hx-retarget"] = "#statement-password"
        return response
    except MissingColumn as error:
        if shown:
            raise FieldError("file", _(import_texts.NEEDED_COLUMNS[ListKind.STATEMENT])) from error
        return step(import_texts.unclear_columns(error.data), asks=True)
    except BadStatement as error:
        columns = import_texts.unclear_columns(error.data)
        name = error.data.get("direction_column", "")  # empty if single lines are asked about
        unknown = dict.fromkeys(error.data.get("unknown_directions", ()), "")
        if isinstance(error, DirectionRequired) and (
            not unknown or (is_declined and name == asked)
        ):
            return step(columns, asks_direction=True)
        if not unknown:
            return step(columns, problem=error_message(error))
        columns = [replace(c, field="direction") if c.name == name else c for c in columns]
        return step(columns, meanings=meanings | unknown, direction_column=name)

    is_known_bank = imported.report.layout != "generic" and not mapping
    columns = [] if is_known_bank else import_texts.reported_columns(imported.report)
    response = step(columns, imported=imported, activity_id=current_actor().request_id)
    if imported.applied:  # inside the form, Undo would send the file once more
        response.headers["hx-retarget"] = "#statement"
    return response


def _step(view: View, digest: str, columns: Sequence[FileColumn], **values: object) -> Response:
    return view.fragment(
        "console/money/_statement_step.html",
        digest=digest,
        columns=columns[: limits.IMPORT_COLUMNS],
        kind=ListKind.STATEMENT,
        texts=import_texts,
        **{"asks": False, "asks_direction": False, "problem": "", "imported": None, **values},
    )
