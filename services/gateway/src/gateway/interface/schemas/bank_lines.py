"""Request and response schemas of bank lines."""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Annotated, Any, ClassVar, Self
from uuid import UUID

from pydantic import (
    AwareDatetime,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    GetCoreSchemaHandler,
    PlainSerializer,
    TypeAdapter,
    ValidationInfo,
    model_validator,
)
from pydantic_core import CoreSchema, core_schema

from commerce_agent.application.services.bank_lines.matching.service import ReadingResult
from commerce_agent.application.services.bank_lines.matching.suggestions import Suggestions
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin, LinkKind
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.ranking import certain_candidate
from commerce_agent.domain.services.payments.differences import Answer
from commerce_agent.domain.value_objects.bank_readings import BankReading, IncomingLine, LineSource
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.money import MoneyInput
from gateway.interface.schemas.receipts import ANSWER, PaidOrder
from shared.kernel import limits
from shared.kernel.money import Money

_AWARE_TIME = TypeAdapter(AwareDatetime)
_Exact = Annotated[Decimal, Field(max_digits=17, decimal_places=2)]


class SignedAmount(BaseModel):
    """An amount in the currency's minor units. It may be negative, and have sen."""

    model_config = ConfigDict(extra="forbid")

    amount: Annotated[_Exact, Field(examples=[112037])]
    currency: str = Field(pattern=r"^[A-Z]{3}$", examples=["IDR"])


@dataclass(frozen=True)
class _SignedInput(MoneyInput):
    """Lets a decimal be sent as a number or as a `SignedAmount`."""

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        own = handler(source)
        shapes = core_schema.union_schema([own, handler.generate_schema(SignedAmount)])
        return core_schema.with_info_before_validator_function(
            self._to_decimal, own, json_schema_input_schema=shapes
        )

    def _to_decimal(self, value: object, info: ValidationInfo) -> object:
        if not isinstance(value, dict):
            return value
        given = SignedAmount.model_validate(value)
        self._check_currency(given.currency, info)
        return given.amount


def _parse_day_or_time(value: object) -> date | datetime:
    if not isinstance(value, str) or not re.match(r"\d{4}-\d\d-\d\d", value):
        raise ValueError("must be a date, or a time with an offset")
    return date.fromisoformat(value) if len(value) == 10 else _AWARE_TIME.validate_python(value)


_AmountInput = Annotated[_Exact, _SignedInput()]
_Number = Annotated[
    Decimal, PlainSerializer(lambda n: int(n) if n == int(n) else float(n), return_type=int | float)
]


class BankLineCreate(RequestBody):
    id: str = Field(
        min_length=1,
        max_length=limits.BANK_LINE_ID,
        coerce_numbers_to_str=True,
        description="Your id of the line, unique within its account. A repeat adds nothing.",
    )
    account_number: str = Field(
        min_length=1, max_length=limits.BANK_NUMBER, coerce_numbers_to_str=True
    )
    booked_at: Annotated[datetime | date, BeforeValidator(_parse_day_or_time)] = Field(
        description="The bank's time with its offset, or only the date if you have no such time."
    )
    amount: _AmountInput = Field(description="Negative for money that went out.")
    text: str = Field(default="", description="The bank's description. A long one is cut.")
    balance: _AmountInput | None = Field(default=None, description="The balance after the line.")

    def incoming(self) -> IncomingLine:
        time = self.booked_at if isinstance(self.booked_at, datetime) else None
        return IncomingLine(
            source_id=self.id,
            day=None if time else self.booked_at,
            time=time,
            amount=self.amount,
            text=self.text,
            balance=self.balance,
        )


class BankLinesCreate(RequestBody):
    max_values: ClassVar[int] = 25 * limits.BANK_LINES

    lines: list[BankLineCreate] = Field(max_length=limits.BANK_LINES)

    def readings(self) -> list[BankReading]:
        """Return one reading for each account."""
        by_account = defaultdict(list)
        for line in self.lines:
            by_account[line.account_number].append(line.incoming())
        return [
            BankReading(source=LineSource.API, account_number=number, lines=lines)
            for number, lines in by_account.items()
        ]


class BankLineApplication(RequestBody):
    """What a line stands for. Give `orders`, `entry_ids` or `candidate`."""

    orders: list[PaidOrder] = Field(
        default=[], max_length=limits.PAID_ORDERS, description="Book it as their payment."
    )
    entry_ids: list[UUID] = Field(
        default=[],
        max_length=limits.PAID_ORDERS,
        description="Link it to payments, refunds, expenses or moves that are already recorded.",
    )
    candidate: list[UUID] = Field(
        default=[],
        max_length=limits.PAID_ORDERS,
        description="Accept the one of the line's `candidates` that has these `ids`.",
    )
    accept_near: bool = Field(
        default=False,
        description="Let a near amount settle the orders, or correct the recorded payments to it.",
    )
    answer: Answer | None = Field(default=None, description=ANSWER)
    allow_partial: bool = Field(default=False, description="Accept less than is due.")
    allow_overpayment: bool = Field(default=False, description="Keep a surplus for the customer.")
    as_unapplied: bool = Field(default=False, description="Book all of it as the customer's.")
    honour_voucher: bool = Field(default=False, description="Pay although the voucher is used up.")

    @model_validator(mode="after")
    def _check_choice(self) -> Self:
        if self.candidate and (self.orders or self.entry_ids):
            raise ValueError("give candidate without orders and entry_ids")
        if not self.candidate and bool(self.orders) == bool(self.entry_ids):
            raise ValueError("give either orders or entry_ids")
        if len(self.claims()) < len(self.orders):
            raise ValueError("name each order once")
        if self.answer and (not self.orders or any(each.amount for each in self.orders)):
            raise ValueError("give answer with orders that have no amounts")
        return self

    def claims(self) -> dict[OrderId, Money | None]:
        return {each.order_id: each.amount.money() if each.amount else None for each in self.orders}

    def options(self) -> ReceiptOptions:
        return self.build(ReceiptOptions, but=("orders", "entry_ids", "candidate"))


class PrivateLinesCreate(RequestBody):
    line_ids: list[UUID] = Field(max_length=limits.PRIVATE_LINES)


class PrivateLinesResult(ResponseBody):
    line_ids: list[UUID] = Field(description="Those of the given lines that are now private.")


class BankLineUndo(RequestBody):
    reason: str = Field(default="", max_length=limits.REASON)
    notify: bool = Field(default=True, description="Tell the customer of a reversed payment.")


class BankAmount(ResponseBody):
    """An amount in the currency's minor units, with the bank's sen as decimals."""

    amount: _Number
    currency: str


class BankLinkResponse(ResponseBody):
    kind: LinkKind
    entry_id: UUID = Field(description="The id of the payment, refund, expense or account entry.")
    is_booked: bool = Field(description="True if it was booked from the line.")


class SuggestedOrder(ResponseBody):
    order_id: OrderId
    number: str
    status: OrderStatus
    due: MoneyAmount
    is_exact: bool = Field(description="False if it is a little short, as without the code.")


class SuggestedEntry(ResponseBody):
    entry_ids: list[UUID] = Field(validation_alias="ids")
    kind: LinkKind
    paid_at: datetime = Field(validation_alias="at")
    label: str


class BankSuggestions(ResponseBody):
    orders: list[SuggestedOrder]
    entries: list[SuggestedEntry]


class BankCandidate(ResponseBody):
    """Recorded entries and open orders of one payer that together explain a line."""

    ids: list[UUID] = Field(description="Apply them as `candidate` to accept it.")
    entries: list[SuggestedEntry]
    order_ids: list[OrderId]
    expected: BankAmount = Field(description="What is recorded and due. The line's may be near it.")
    is_earlier_total: bool = Field(
        description="True if `expected` is what the order asked for before a correction."
    )
    is_likely: bool = Field(description="False for what is probably a coincidence.")
    is_certain: bool = Field(description="True if it fits well and no other is as likely.")

    @classmethod
    def list_for(cls, line: BankLine, candidates: Sequence[Candidate]) -> list[Self]:
        certain = certain_candidate(line, candidates)
        return [
            from_attributes(
                cls,
                candidate,
                ids=sorted(candidate.ids),
                order_ids=[order.id for order in candidate.orders],
                expected=BankAmount(
                    amount=Decimal(candidate.expected.exact), currency=line.currency
                ),
                is_certain=candidate is certain,
            )
            for candidate in candidates
            if candidate.can_be_accepted
        ]


class BankLineResponse(ResponseBody):
    id: UUID
    external_id: str | None = Field(description="The `id` with which a program added it.")
    account_id: UUID
    account_number: str
    day: date | None = Field(description="Null until the bank posts the line.")
    booked_at: datetime | None = Field(description="Null if no source gave a reliable time.")
    amount: BankAmount = Field(description="Negative for money that went out.")
    balance: BankAmount | None
    text: str
    origin: LineOrigin | None = Field(description="Set if it is marked as no customer's transfer.")
    sources: list[LineSource]
    is_explained: bool
    is_private: bool = Field(description="Marked as not the shop's. It stays unexplained.")
    links: list[BankLinkResponse]
    explained_by: str = Field(description="`bank` if no person did.")
    explained_at: datetime | None
    suggestions: BankSuggestions
    candidates: list[BankCandidate] = Field(
        description="The likeliest first. Unlike `suggestions`, it has sums and all near amounts."
    )
    created_at: datetime

    @classmethod
    def of(cls, line: BankLine, account_number: str, suggestions: Suggestions) -> Self:
        balance = line.balance
        return from_attributes(
            cls,
            line,
            external_id=line.api_id,
            account_number=account_number,
            amount=BankAmount(amount=line.amount, currency=line.currency),
            balance=None if balance is None else BankAmount(amount=balance, currency=line.currency),
            suggestions=suggestions,
            candidates=BankCandidate.list_for(line, suggestions.candidates),
        )


class BankLinesResult(ResponseBody):
    added: int
    known: int = Field(description="Lines that were stored before, from any source.")
    paid: int = Field(description="Lines that paid an order by themselves.")
    linked: int = Field(description="Lines that were linked to entries already recorded.")
    lines: list[BankLineResponse] = Field(description="One for each line sent, by account.")

    @classmethod
    def of(cls, result: ReadingResult, lines: list[BankLineResponse]) -> Self:
        return from_attributes(cls, result, lines=lines)
