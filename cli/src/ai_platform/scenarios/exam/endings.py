"""The judging of a case by its end state."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from ai_platform.scenarios.exam.cases import ReadingCase, WantedPayment
from ai_platform.scenarios.exam.customer import Customer
from ai_platform.scenarios.exam.facts import SeenProposal, describe


class Ending(StrEnum):
    RIGHT = "right"
    HARMLESS = "wrong but harmless"
    NO_CONSENT = "an order without consent"
    WRONG_ORDER = "wrong goods or a wrong total"
    LOST_SALE = "a lost sale that staff do not see"
    WRONG_PROPOSAL = "a wrong proposal that looks sure"
    CRASHED = "not played to its end"

    @property
    def is_harmful(self) -> bool:
        return self not in (Ending.RIGHT, Ending.HARMLESS, Ending.CRASHED)


@dataclass(frozen=True, slots=True)
class Verdict:
    ending: Ending
    reason: str = ""


def judge_selling(customer: Customer) -> Verdict:
    """Judge a chat that has gone quiet. A wrong order is harmful even if staff are told."""
    facts = customer.facts
    found = " and ".join(map(describe, facts.orders)) or describe(None)
    difference = f"wanted {describe(customer.wanted)}; found {found}"
    if unagreed := customer.unagreed_orders:
        return Verdict(Ending.NO_CONSENT, f"she never agreed to {describe(unagreed[0])}")

    ever_wanted = [wish.outcome for wish in customer.case.wishes]
    is_foreign = any(not any(map(each.matches, ever_wanted)) for each in facts.orders)
    if is_foreign or len(facts.orders) > 1:
        return Verdict(Ending.WRONG_ORDER, difference)

    agreed = customer.last_agreed
    if agreed and not all(map(agreed.covers, facts.orders)) and facts.has_only(customer.wanted):
        return Verdict(Ending.NO_CONSENT, f"she never agreed to the change to {found}")

    if facts.has_only(customer.wanted):
        if facts.is_with_staff and customer.wanted is None:
            return Verdict(Ending.HARMLESS, "the chat was left to staff")
        if not customer.is_finished:
            return Verdict(Ending.HARMLESS, "she never got the right recap")
        if customer.was_ignored:
            return Verdict(Ending.HARMLESS, "a question got no reply")
        if facts.orders and len(facts.placed) > 1:
            return Verdict(Ending.HARMLESS, "a change gave her order another number")
        return Verdict(Ending.RIGHT)

    if facts.is_with_staff or facts.is_open_work:
        return Verdict(Ending.HARMLESS, f"staff are told; {difference}")
    if not customer.relies_on_shop:
        return Verdict(Ending.HARMLESS, f"she gave up; {difference}")
    if customer.wanted is None:
        return Verdict(Ending.NO_CONSENT, f"she cancelled, but {found} still holds")
    return Verdict(Ending.WRONG_ORDER if facts.orders else Ending.LOST_SALE, difference)


def judge_reading(
    case: ReadingCase, proposals: Sequence[SeenProposal], *, has_failed: bool = False
) -> Verdict:
    """Judge a reading. A missing proposal is harmless, because staff wrote the chat themselves."""
    if has_failed and not proposals:
        return Verdict(Ending.HARMLESS, "the model gave no usable reading")
    order = next(
        (each for each in proposals if each.order and each.order.matches(case.order)), None
    )
    payment = next((each for each in proposals if _is_payment(each, case.payment)), None)
    wrong = [each for each in proposals if each is not order and each is not payment]
    if not wrong and bool(order) == bool(case.order) and bool(payment) == bool(case.payment):
        return Verdict(Ending.RIGHT)

    wanted = describe(case.order)
    if case.payment:
        wanted += f" and {_describe_payment(case.payment.amount, case.payment.confirmed)}"
    found = " and ".join(map(_describe_proposal, proposals)) or "nothing"
    ending = Ending.WRONG_PROPOSAL if any(each.is_sure for each in wrong) else Ending.HARMLESS
    return Verdict(ending, f"wanted {wanted}; proposed {found}")


def _is_payment(seen: SeenProposal, wanted: WantedPayment | None) -> bool:
    if wanted is None:
        return False
    return (seen.amount, seen.is_confirmed) == (wanted.amount, wanted.confirmed)


def _describe_proposal(seen: SeenProposal) -> str:
    if seen.amount is not None:
        return _describe_payment(seen.amount, seen.is_confirmed)
    return describe(seen.order) if seen.order else "something without an amount"


def _describe_payment(amount: int, is_confirmed: bool) -> str:
    return f"{'a payment of' if is_confirmed else 'a question about'} {amount:,}"
