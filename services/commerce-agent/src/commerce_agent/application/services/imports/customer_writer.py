"""What a list of people does to a shop's customers: one row for each, known by their number."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from commerce_agent.application.ports.sheets import SheetRow
from commerce_agent.application.services.imports.catalogue_writer import RepeatedRow
from commerce_agent.application.services.imports.field_names import (
    Columns,
    MissingCell,
    Readers,
    cell_text,
)
from commerce_agent.application.services.imports.layouts import CUSTOMERS
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.runner import RowOutcome, RowOutcomes
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.imports.cells import Cell, read_boolean, read_code, read_text
from commerce_agent.domain.value_objects.phone import Phone, parse_phone
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId

COLUMNS: Final = Columns.of(CUSTOMERS, "phone", "name", "address", "language", "note", "opted_out")
_PROFILE: Final = ("name", "address", "language", "note")


@dataclass(slots=True)
class CustomerWriter:
    """One reading of a list. An empty cell says nothing, so the same list again changes nothing."""

    tenant_id: TenantId
    at: datetime
    _seen: dict[Phone, int] = field(default_factory=dict)

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        """See `Intake.take`. People are few and change seldom: the version guards them, no lock."""
        fates: dict[int, RowOutcome | Sequence[RowError]] = {}
        for row in rows:
            said = COLUMNS.read(row, _READERS)
            if not isinstance(said, dict):
                fates[row.number] = said
                continue
            try:
                fates[row.number] = await self._put(uow, row.number, said)
            except DomainError as error:
                fates[row.number] = [RowError.of(row.number, error)]
        return fates

    async def _put(self, uow: UnitOfWork, number: int, said: Mapping[str, Any]) -> RowOutcome:
        if "phone" not in said:
            raise MissingCell("every row needs a telephone number", field="phone")
        phone: Phone = said["phone"]
        first = self._seen.setdefault(phone, number)
        if first != number:
            raise RepeatedRow(f"this number stands in row {first} already", field="phone")
        profile = {name: said[name] for name in _PROFILE if name in said}
        customer = await uow.customers.find_by_phone(phone)
        if customer is None:
            customer = Customer.create(tenant_id=self.tenant_id, at=self.at, phone=phone, **profile)
            uow.customers.add(customer)
            self._opt(customer, said)
            return RowOutcome.CREATED
        is_other = bool(customer.change_profile(at=self.at, **profile))
        return RowOutcome.UPDATED if self._opt(customer, said) or is_other else RowOutcome.UNCHANGED

    def _opt(self, customer: Customer, said: Mapping[str, Any]) -> bool:
        """Only ever out: a list is no word of the customer's own."""
        if not said.get("opted_out") or customer.opted_out:
            return False
        customer.opt_out(at=self.at)
        return True


def _phone(cell: Cell) -> Phone:
    return parse_phone(read_code(cell))


_READERS: Final[Readers] = {
    "phone": _phone,
    "name": cell_text,
    "address": cell_text,
    "language": lambda cell: read_text(cell).lower(),
    "note": cell_text,
    "opted_out": read_boolean,
}
