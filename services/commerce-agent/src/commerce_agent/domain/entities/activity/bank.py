"""The steps that add bank lines, and staff's decisions on them."""

from typing import Self
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.bank_line import BankLine, LineMarks
from commerce_agent.domain.value_objects.bank_readings import Coverage


class ImportStep(Step):
    """One account's reading. Its ``amount`` is that of its line, if it has only one."""

    import_id: UUID
    account_id: UUID
    coverage: Coverage
    """What this reading alone proves."""


class StatementImported(ImportStep):
    kind = "statement_imported"


class LinesAdded(ImportStep):
    """A program sent lines, or staff entered one."""

    kind = "bank_lines_added"


class LineStep(Step):
    line_id: UUID
    account_id: UUID
    before: LineMarks

    @classmethod
    def of(cls, line: BankLine, *, has_amount: bool = True) -> Self:
        """Describe a decision on a line that it has not changed yet."""
        amount = line.money if has_amount else None
        return cls(line_id=line.id, account_id=line.account_id, before=line.marks, amount=amount)


class LineExplained(LineStep):
    """Only the link. What was booked or corrected for it has earlier steps in the same activity."""

    kind = "bank_line_explained"


class LineMarkedPrivate(LineStep):
    kind = "bank_line_private"


class LineDismissed(LineStep):
    kind = "bank_line_dismissed"
