"""Applies imported rows to a shop's customers: one row per customer, keyed by phone number."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.catalogue_writer import RepeatedRow
from commerce_agent.application.services.imports.fields import CUSTOMER_FIELDS
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.rows import MissingCell
from commerce_agent.application.services.imports.runner import RowOutcome, RowOutcomes
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.customers.phone import Phone
from shared.kernel.errors import Detail, DomainError
from shared.kernel.ids import TenantId

_READERS: Final = {each.name: each.reader() for each in CUSTOMER_FIELDS}
_PROFILE_FIELDS: Final = ("name", "address", "language", "note")


@dataclass(slots=True)
class CustomerWriter:
    """Writes one import file to the customers.

    Empty cells leave their fields unchanged, so importing the same file again changes nothing.
    """

    tenant_id: TenantId
    at: datetime
    _seen: dict[Phone, int] = field(default_factory=dict)

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        """Apply a batch; see `RowWriter.take`.

        Customers rarely change, so the version check replaces a lock.
        """
        outcomes: dict[int, RowOutcome | Sequence[RowError]] = {}
        for row in rows:
            values = row.read(_READERS)
            if not isinstance(values, dict):
                outcomes[row.number] = values
                continue
            try:
                outcomes[row.number] = await self._apply_row(uow, row.number, values)
            except DomainError as error:
                outcomes[row.number] = [RowError.of(row.number, error)]
        return outcomes

    async def _apply_row(
        self, uow: UnitOfWork, number: int, values: Mapping[str, Any]
    ) -> RowOutcome:
        if "phone" not in values:
            raise MissingCell("every row needs a telephone number", field="phone")
        phone: Phone = values["phone"]
        first = self._seen.setdefault(phone, number)
        if first != number:
            detail = Detail("this number already appears in row %(row)s", row=first)
            raise RepeatedRow(detail, field="phone")
        profile = {name: values[name] for name in _PROFILE_FIELDS if name in values}
        customer = await uow.customers.find_by_phone(phone)
        is_new = customer is None
        if customer is None:
            customer = Customer.create(tenant_id=self.tenant_id, at=self.at, phone=phone, **profile)
            uow.customers.add(customer)
        else:
            customer.mark_entered()
        has_changed = not is_new and customer.change_profile(at=self.at, **profile)
        # an import never opts a customer in, because it is not their consent
        if opts_out := values.get("opted_out") and not customer.opted_out:
            customer.opt_out(at=self.at)
        if is_new:
            return RowOutcome.CREATED
        return RowOutcome.UPDATED if opts_out or has_changed else RowOutcome.UNCHANGED
