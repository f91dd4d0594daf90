"""The console's spreadsheets, with their headers and coded values in the reader's language.

A header is translated by the column's name, under ``msgctxt "column"`` or, where one sheet means
something else by it, ``msgctxt "column <sheet>"``. The import must know those of products and
customers.
"""

from collections.abc import AsyncIterator, Mapping, Sequence

from commerce_agent.application.ports.imports.sheets import RowBatches, SheetFormat, Value
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.interface.formatting.reports import hand_over_reason, lost_reason, unpaid_stage
from gateway.interface.formatting.values import words
from gateway.interface.i18n.translations import _, current_language, messages_in, use_language
from gateway.interface.pages import macro_text


class TranslatedFiles(SpreadsheetFiles):
    """Writes in the language of the request, which has ended when the response streams."""

    def __init__(self, sheet: str = "") -> None:
        super().__init__()
        self.language = current_language.get()
        self.sheet = sheet

    def write(
        self, form: SheetFormat, columns: Sequence[str], pages: RowBatches
    ) -> AsyncIterator[bytes]:
        # `other_charges` is the sum of other columns, so a reader would count a discount twice.
        shown = [name for name in columns if name != "other_charges"]
        with use_language(self.language):
            titles = {**messages_in("column"), **messages_in(f"column {self.sheet}")}

        async def translated() -> RowBatches:
            async for page in pages:
                rows = (dict(zip(columns, row, strict=True)) for row in page)
                with use_language(self.language):
                    batch = [[self._cell(name, row) for name in shown] for row in rows]
                yield batch

        header = [titles.get(name) or words(name).capitalize() for name in shown]
        return super().write(form, header, translated())

    def _cell(self, name: str, row: Mapping[str, Value]) -> Value:
        value = row[name]
        match name, value:
            case (str(), bool()) | ("correction", "yes"):
                return _("Yes") if value else _("No")
            case "status", str(status):
                is_pick_up = row["delivery"] == "pick_up"
                return macro_text("orders/_status.html", "status_name", status, is_pick_up)
            case "method" | "payment_method", str(method):
                return macro_text("reports/parts.html", "method_label", method)
            case "expense_category" | "expense_source", str(code):
                return macro_text("payments/_expenses.html", "expense_label", code)
            case "money_account", str(label):
                return macro_text("money/_accounts.html", "account_text", label)
            case "stage", str(stage) if self.sheet == "unpaid-sales":
                return unpaid_stage(stage)
            case "reason", str(reason) if self.sheet == "hand-overs":
                return hand_over_reason(reason)
            case "reason", str(reason) if self.sheet == "lost-sales":
                return lost_reason(reason)
            case "reason", str(reason):
                return macro_text("returns/_parts.html", "reason_name", reason)
            case "delivery" | "kind" | "marketing_consent_source", str(code):
                return messages_in("cell").get(code) or words(code).capitalize()
        return value
