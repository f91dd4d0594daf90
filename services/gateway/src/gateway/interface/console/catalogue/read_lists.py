"""The pictures, rows, options and questions of a price list, before its import."""

from dataclasses import replace
from typing import Annotated
from uuid import UUID

from fastapi import Depends, Form, Response
from pydantic import Field

from commerce_agent.application.ports.imports.import_store import ImportNotFound, ImportRun
from commerce_agent.application.services.imports.reading.rows import ListChoice, ListRow, ReadList
from commerce_agent.domain.services.imports.updates import Answer
from commerce_agent.domain.value_objects.catalogue.options import (
    BadOptionGroup,
    validate_exact_number,
)
from commerce_agent.domain.value_objects.catalogue.units import UnreadableQuantity, parse_quantity
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    done,
    errors_on,
    parse_count,
    parse_money,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import is_from_setup
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.media.kinds import image_type

router = console_router("/console/products/import/{run_id}", Scope.PRODUCTS_WRITE)


class RowForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.NAME)
    price: str = Field(max_length=limits.AMOUNT)
    variant: str = Field("", max_length=limits.VARIANT_NAME)
    category: str = Field("", max_length=limits.CATEGORY)
    description: str = Field("", max_length=limits.PARAGRAPH)
    unit: str = Field("", max_length=limits.UNIT_NAME)
    is_weighed: bool = False
    is_sold_out: bool = False
    stock: str = Field("", max_length=limits.AMOUNT)
    group: list[int] = []
    picture: int | None = None

    def row(self, found: ReadList, currency: str) -> ListRow:
        if self.is_weighed and not self.unit:
            raise FieldError("unit", _("Enter the unit that the price is for, such as kg."))
        with errors_on("stock", UnreadableQuantity):
            stock = parse_quantity(self.stock) if self.stock else None

        return ListRow(
            name=self.name,
            price=parse_money("price", self.price, currency),
            variant=self.variant,
            category=self.category,
            description=self.description,
            unit=self.unit,
            is_weighed=self.is_weighed,
            stock=stock,
            is_sold_out=self.is_sold_out,
            groups=tuple(
                position for position in range(len(found.groups)) if position in self.group
            ),
        )


class AnswerForm(FormModel):
    question: list[str]
    answer: Answer


class GroupForm(FormModel):
    """An option group. The choices' fields are numbered: ``choice-0``, ``surcharge-0``."""

    name: str = Field(min_length=1, max_length=limits.OPTION_NAME)
    required: bool = False
    multiple: bool = False
    exactly: str = Field("", max_length=limits.AMOUNT)

    def exact_number(self) -> int | None:
        if not (self.multiple and self.exactly):
            return None
        with errors_on("exactly", BadOptionGroup):
            return validate_exact_number(parse_count("exactly", self.exactly))


async def _get_run(view: CurrentView, run_id: UUID) -> ImportRun:
    return await view.services.import_wizard.get(view.tenant_id, run_id)


Run = Annotated[ImportRun, Depends(_get_run)]


async def _get_list(run: Run) -> ReadList:
    if run.read_list is None:
        raise ImportNotFound
    return run.read_list


Found = Annotated[ReadList, Depends(_get_list)]


@router.post("/answers")
async def answer_questions(
    run: Run, form: Annotated[AnswerForm, Form()], view: CurrentView
) -> Response:
    answers = {**run.options.answers, **dict.fromkeys(form.question, form.answer)}
    await view.services.import_wizard.preview(run, replace(run.options, answers=answers))
    return done(reload=True)


@router.post("/unlisted")
async def choose_unlisted(run: Run, sold_out: bool, view: CurrentView) -> Response:
    await view.services.import_wizard.preview(
        run, replace(run.options, sells_out_unlisted=sold_out)
    )
    return done(reload=True)


@router.post("/skip-model")
async def skip_model(run: Run, view: CurrentView) -> Response:
    await view.services.import_wizard.skip_model(run)
    return done(reload=True)


@router.get("/pictures/{position}")
async def list_image(run: Run, position: int, view: CurrentView) -> Response:
    picture = await view.services.import_wizard.picture(run, position)
    headers = {"cache-control": "private, max-age=3600"}
    return Response(picture, media_type=image_type(picture), headers=headers)


@router.get("/rows")
async def new_row_dialog(
    view: CurrentView, run: Run, found: Found, picture: int | None = None
) -> Response:
    row = ListRow(name="", price=None, picture=picture)
    return view.fragment("console/imports/row.html", run=run, found=found, row=row, row_id=None)


@router.post("/rows")
async def add_row(
    view: CurrentView, run: Run, found: Found, form: Annotated[RowForm, Form()]
) -> Response:
    row = form.row(found, view.shop.currency)
    if run.reading and form.picture in range(run.reading.pictures):
        row = replace(row, picture=form.picture)
    await view.services.import_wizard.edit(run, found.with_new_row(row))
    return _show_row(view, run, found.next_id)


@router.get("/rows/{row_id}")
async def row_dialog(view: CurrentView, run: Run, found: Found, row_id: int) -> Response:
    row = found.row(row_id)
    return view.fragment("console/imports/row.html", run=run, found=found, row=row, row_id=row_id)


@router.post("/rows/{row_id}")
async def change_row(
    view: CurrentView, run: Run, found: Found, row_id: int, form: Annotated[RowForm, Form()]
) -> Response:
    await view.services.import_wizard.edit(
        run, found.with_changed_row(row_id, form.row(found, view.shop.currency))
    )
    return _show_row(view, run, row_id)


@router.post("/rows/{row_id}/remove")
async def remove_row(run: Run, found: Found, row_id: int, view: CurrentView) -> Response:
    await view.services.import_wizard.edit(run, found.without_row(row_id))
    return done(reload=True)


@router.get("/groups/{position}")
async def group_dialog(view: CurrentView, run: Run, found: Found, position: int) -> Response:
    group = found.group(position)
    return view.fragment("console/imports/group.html", run=run, group=group, position=position)


@router.post("/groups/{position}")
async def change_group(
    view: CurrentView, run: Run, found: Found, position: int, form: Annotated[GroupForm, Form()]
) -> Response:
    group = found.group(position)
    fields = await view.request.form()

    choices = []
    for number in range(len(group.choices) + 1):
        if name := str(fields.get(f"choice-{number}", "")).strip():
            field = f"surcharge-{number}"
            surcharge = parse_money(field, str(fields.get(field, "")), view.shop.currency)
            choices.append(ListChoice(name, surcharge))

    group = replace(
        group,
        name=form.name,
        choices=tuple(choices),
        required=form.required,
        multiple=form.multiple,
        exactly=form.exact_number(),
    )
    await view.services.import_wizard.edit(run, found.with_group(position, group))
    return done(reload=True)


def _show_row(view: View, run: ImportRun, row_id: int) -> Response:
    """Open the preview at a row. A browser does not always keep its place after a reload."""
    query = f"row={row_id}" + ("&from=setup" if is_from_setup(view) else "")
    return done(go_to=f"{router.prefix.format(run_id=run.id)}?{query}")
