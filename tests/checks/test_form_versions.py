"""A form that saves a record carries a version, so that it cannot erase a newer change."""

from pathlib import Path

from jinja2 import Environment, nodes

TEMPLATES = Path(__file__).parents[2] / "services/gateway/src/gateway/interface/templates/console"
WITHOUT_VERSION = {
    # These only add a record.
    "customers/opening_balance.html": 1,
    "inbox/_correction.html": 1,
    "knowledge/entries.html": 3,
    "money/bank/expense.html": 1,
    "money/bank/income.html": 1,
    "money/bank/link.html": 1,
    "money/bank/move.html": 1,
    "money/bank/new_transfer.html": 1,
    "money/new_bank_account.html": 1,
    "money/new_income.html": 1,
    "money/new_move.html": 1,
    "payments/new_expense.html": 1,
    "price_lists/list.html": 1,
    "products/new.html": 1,
    "setup/cloud_new.html": 1,
    "shipments/_parcels.html": 1,
    "shipments/_tracking_list.html": 1,
    # These start empty, and change only what is filled in. `shown` finds newer values.
    "products/bulk.html": 1,
    "products/quick.html": 1,
    # This saves a single answer, and then changes products in several transactions.
    "stock/low.html": 1,
}
"""The number of forms in each template that save, but write back no stored value."""


def count_unversioned(source: str) -> int:
    """Count the calls of ``ui.form`` that have a button "Save…" and no `edits` or `version`."""
    calls = Environment(autoescape=True, extensions=["jinja2.ext.i18n"]).parse(source)
    return sum(
        any(str(text.value).startswith("Save") for text in call.find_all(nodes.Const))
        and not {"edits", "version"} & {each.key for each in call.kwargs}
        for call in calls.find_all(nodes.Call)
        if isinstance(call.node, nodes.Getattr) and call.node.attr == "form"
    )


def test_every_form_that_saves_a_record_has_a_version() -> None:
    sources = {
        path.relative_to(TEMPLATES).as_posix(): path.read_text()
        for path in TEMPLATES.rglob("*.html")
    }

    lacking = [
        name
        for name, source in sources.items()
        if "ui.form(" in source and count_unversioned(source) > WITHOUT_VERSION.get(name, 0)
    ]

    assert lacking == [], "give ui.form `edits=`, or list a form that only adds in WITHOUT_VERSION"
    assert [name for name, source in sources.items() if 'name="version"' in source] == ["ui.html"]


def test_a_form_without_a_version_is_found() -> None:
    form = '{%% call ui.form(url, _("Save") if note else _("Add")%s) %%}{%% endcall %%}'

    assert count_unversioned(form % "") == 1
    assert count_unversioned(form % ", edits=note") == 0
