"""The input type of every money field: an integer of minor units, or an amount with a currency."""

from dataclasses import dataclass
from typing import Annotated, Any, Final

from pydantic import Field, GetCoreSchemaHandler, TypeAdapter, ValidationInfo
from pydantic_core import CoreSchema, core_schema

from gateway.interface.currency import REQUEST_CURRENCY, ReadsCurrency
from gateway.interface.schemas.common import MoneyAmount
from shared.kernel.errors import Detail
from shared.kernel.money import CurrencyMismatch

_MINOR_UNITS: Final[TypeAdapter[int]] = TypeAdapter(
    Annotated[int, MoneyAmount.model_fields["amount"]]
)


@dataclass(frozen=True)
class MoneyInput(ReadsCurrency):
    """An annotation that lets an ``int`` or an amount object be sent in either shape.

    The field keeps its own type, limits and response schema. Validation raises `CurrencyMismatch`
    for another currency than `REQUEST_CURRENCY`.
    """

    checks_currency: bool = True
    """False where the service refuses another currency with an error code of its own."""

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        own = handler(source)
        if source is int:
            convert = self._to_minor_units
            shapes = [own, handler.generate_schema(MoneyAmount)]
        else:
            convert = self._to_object
            shapes = [_MINOR_UNITS.core_schema, own]
        return core_schema.with_info_before_validator_function(
            convert, own, json_schema_input_schema=core_schema.union_schema([*shapes])
        )

    def _to_minor_units(self, value: object, info: ValidationInfo) -> object:
        if not isinstance(value, dict):
            return value
        money = MoneyAmount.model_validate(value)
        self._check_currency(money.currency, info)
        return money.amount

    def _to_object(self, value: object, info: ValidationInfo) -> object:
        if isinstance(value, str | float | list):
            raise ValueError("must be an integer of minor units, or `amount` and `currency`")
        if isinstance(value, int):
            return {
                "amount": _MINOR_UNITS.validate_python(value),
                "currency": REQUEST_CURRENCY.get(),
            }
        if isinstance(value, dict) and value.get("currency") is not None:
            released = {name: part for name, part in value.items() if name != "exact_amount"}
            self._check_currency(MoneyAmount.model_validate(released).currency, info)
        return value

    def _check_currency(self, given: str, info: ValidationInfo) -> None:
        expected = REQUEST_CURRENCY.get()
        if self.checks_currency and expected not in (None, given):
            raise CurrencyMismatch(
                Detail(
                    "%(field)s must be in %(currency)s, not in %(other)s",
                    field=info.field_name,
                    currency=expected,
                    other=given,
                )
            )


AmountInput = Annotated[MoneyAmount, MoneyInput()]
MinorUnitsInput = Annotated[int, Field(strict=True), MoneyInput()]
"""For an amount that the domain checks. With limits, put them before `MoneyInput`."""
