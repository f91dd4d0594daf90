"""A shop's payment settings: its methods, bank accounts and terms of cash on delivery."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Final

from commerce_agent.domain.services.delivery.rules import Area
from commerce_agent.domain.services.pricing import rated_fee
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

MAX_BANK_ACCOUNTS: Final = 5
CASH_ROUNDINGS: Final = (0, 100, 500)
MIN_HOLD: Final = timedelta(minutes=5)
MAX_HOLD: Final = timedelta(days=7)
_DEFAULT_HOLDS: Final = {
    PaymentMethod.BANK_TRANSFER: timedelta(hours=3),
    PaymentMethod.QRIS: timedelta(hours=3),
    PaymentMethod.CASH: timedelta(hours=24),
    PaymentMethod.COD: timedelta(hours=24),
}


class BadPaymentSettings(Invalid):
    """``data['field']`` names the setting."""

    code = "bad_payment_settings"
    message = "The payment methods are not valid."


@dataclass(frozen=True, slots=True, kw_only=True)
class BankAccount:
    """An account that customers transfer to. Raises `BadText`, `BadPaymentSettings`."""

    bank: str
    number: str
    """Digits only, so that customers can paste it into their banking app."""
    holder: str

    def __post_init__(self) -> None:
        object.__setattr__(self, "bank", line(self.bank, field="bank", max_length=limits.BANK_NAME))
        holder = line(self.holder, field="holder", max_length=limits.BANK_HOLDER)
        object.__setattr__(self, "holder", holder)
        object.__setattr__(self, "number", re.sub(r"[\s.-]", "", self.number))
        if not re.fullmatch(r"[0-9]{5,24}", self.number):
            raise BadPaymentSettings("An account number has 5 to 24 digits.", field="number")

    @property
    def name(self) -> str:
        """Its name in the books, from which ``money_account_key`` reads the number."""
        return f"{self.bank} {self.number}"


@dataclass(frozen=True, slots=True, kw_only=True)
class CodRule:
    """The terms of cash on delivery, in minor units. Raises `BadPaymentSettings`."""

    fee: int = 0
    rate: Percent = field(default_factory=Percent)
    """A share of the total that is added to ``fee``."""
    limit: int | None = None
    """The highest total, without the fee, that may be paid on delivery."""
    area: Area = field(default_factory=Area)
    """Empty for wherever the shop delivers."""

    def __post_init__(self) -> None:
        if not 0 <= self.fee <= MAX_FEE:
            raise BadPaymentSettings("The COD fee must be 0 to one billion.", field="cod_fee")
        if self.limit is not None and self.limit <= 0:
            raise BadPaymentSettings("The COD limit must be more than zero.", field="cod_limit")


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSettings:
    """A shop's payment methods. A method that is switched off keeps its terms.

    Raises `BadPaymentSettings`.
    """

    methods: tuple[PaymentMethod, ...] = (PaymentMethod.LINK,)
    """The methods that are on. A recap proposes the first that fits the order."""
    holds: Mapping[PaymentMethod, timedelta] = field(default_factory=dict)
    """Reservation times that differ from the default. A link's is `SellingRules.hold`."""
    bank_accounts: tuple[BankAccount, ...] = ()
    qris_image: str = ""
    """The media store path of the shop's static QRIS code."""
    unique_amount: bool = False
    """Add a few rupiah to transfer and QRIS totals, so that no two open orders have the same."""
    unique_amount_qris: bool = True
    """False leaves QRIS totals without the unique amount."""
    cash_rounding: int = 0
    """Cash and COD totals are rounded to this many rupiah; zero for not at all."""
    cod: CodRule = field(default_factory=CodRule)
    deposits: DepositSettings = field(default_factory=DepositSettings)

    def __post_init__(self) -> None:
        object.__setattr__(self, "methods", tuple(dict.fromkeys(self.methods)))
        if not self.methods:
            raise BadPaymentSettings("Switch on at least one payment method.", field="methods")
        if any(not MIN_HOLD <= each <= MAX_HOLD for each in self.holds.values()):
            raise BadPaymentSettings("A reservation lasts 5 minutes to 7 days.", field="holds")
        if self.cash_rounding not in CASH_ROUNDINGS:
            raise BadPaymentSettings("Round cash to 100 or 500, or 0.", field="cash_rounding")
        if len(self.bank_accounts) > MAX_BANK_ACCOUNTS:
            raise BadPaymentSettings("Give at most 5 bank accounts.", field="bank_accounts")
        if PaymentMethod.BANK_TRANSFER in self.methods and not self.bank_accounts:
            raise BadPaymentSettings("Bank transfer needs a bank account.", field="bank_accounts")
        if PaymentMethod.QRIS in self.methods and not self.qris_image:
            raise BadPaymentSettings("QRIS needs the image of your code.", field="qris_image")

    @property
    def is_link_only(self) -> bool:
        """True if customers have no choice to make. Orders then name no method."""
        return self.methods == (PaymentMethod.LINK,)

    def hold(self, method: PaymentMethod | None, link_hold: timedelta) -> timedelta:
        """Return how long an unpaid order with this method reserves its stock."""
        if method is None:
            return link_hold
        return self.holds.get(method) or _DEFAULT_HOLDS.get(method, link_hold)

    def adds_unique_amount(self, method: PaymentMethod) -> bool:
        is_exempt = method is PaymentMethod.QRIS and not self.unique_amount_qris
        return self.unique_amount and method.needs_proof and not is_exempt

    def with_transfer_codes(self) -> PaymentSettings:
        """Switch the unique amount on for transfers, and leave QRIS totals as they are."""
        on_qris = self.adds_unique_amount(PaymentMethod.QRIS)
        return replace(self, unique_amount=True, unique_amount_qris=on_qris)

    def for_order(self, delivery: Delivery | None, total: Money) -> PaymentSettings:
        """Return the settings with one order's COD fee as a fixed amount. ``total`` excludes it."""
        fee = rated_fee(self.cod.fee, self.cod.rate, total.amount)
        cod = replace(self.cod, fee=fee, rate=Percent())
        return replace(self, cod=cod).with_courier_fee(delivery)

    def with_courier_fee(self, delivery: Delivery | None) -> PaymentSettings:
        """Raise the COD fee to what the delivery's courier charges for collecting the cash."""
        fee = delivery.courier_cod_fee if delivery else 0
        return replace(self, cod=replace(self.cod, fee=fee)) if fee > self.cod.fee else self

    def fee(self, method: PaymentMethod | None) -> int:
        """Return what a method adds to the total, in minor units."""
        return self.cod.fee if method is PaymentMethod.COD else 0
