"""What a bank line does without a person, and what staff are offered first."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.domain.entities.bank_line import LinkKind
from commerce_agent.domain.services.bank_lines.actions import LineAction, first_action, has_returned
from commerce_agent.domain.services.bank_lines.candidates import Candidate, OpenCredits, instalment
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.linking import as_line, certain_entries
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.services.bank_lines.paying import pays_by_itself
from commerce_agent.domain.services.bank_lines.qris_settlements import QrisReceipt, settleable_sums
from commerce_agent.domain.services.bank_lines.ranking import rank
from commerce_agent.domain.value_objects.payment_settings import BankAccount, PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, CUSTOMER, a_tenant, placed

SHOP = a_tenant()
CALENDAR = BankCalendar.of(SHOP)
ACCOUNT = BankAccount(bank="BCA", number="5550001", holder="Dewi Lestari")
MINUTE = timedelta(minutes=1)
DAY = timedelta(days=1)


def a_line(amount=50_000, text="TRSF CR", at=AT + MINUTE):
    return as_line(amount, at, SHOP, text=text)


def pays(line, order):
    settings = PaymentSettings(bank_accounts=(ACCOUNT,))
    shop = replace(SHOP, payment_settings=settings)
    return pays_by_itself(line, order, shop, ACCOUNT.number, at=line.created_at)


def receipt_of_sari(line, at=AT):
    entry = RecordedEntry(
        ids=(new_id(),),
        kind=LinkKind.RECEIPT,
        amount=line.whole_amount,
        at=at,
        recorded_at=AT,
        payer_id=CUSTOMER,
        payer="Sari",
    )
    return Candidate.of_entries(line, [entry])


def order_of(name, line, *, code=0):
    customer_id = CUSTOMER if name == "Sari" else new_id()
    return instalment(line, name, [placed(50_000, code=code, customer_id=customer_id)])


def ranked(line, *found):
    names = [frozenset({"sari"}), frozenset({"budi"})]
    return rank(line, found, SHOP, arrived=OpenCredits(set(), {}), customers=names)


def is_linked(line, *found):
    return bool(certain_entries(line, ranked(line, *found), CALENDAR))


def first_button(line, *found):
    return first_action(line, ranked(line, *found), None, couriers_hold_money=False)


@pytest.mark.parametrize(("late_by", "is_paid"), [(DAY, True), (DAY + MINUTE, False)])
def test_a_line_pays_an_order_for_a_day_after_its_expiry(late_by, is_paid):
    order = placed(50_000, code=394)
    order.expire(at=order.expires_at)

    assert pays(a_line(50_394, at=order.expires_at + late_by), order) is is_paid


@pytest.mark.parametrize(("minutes", "is_paid"), [(20, True), (21, False)])
def test_a_reading_from_just_before_the_order_is_trusted(minutes, is_paid):
    line = replace(a_line(50_394), not_before=AT - minutes * MINUTE)

    assert pays(line, placed(50_000, code=394)) is is_paid


def test_a_private_line_pays_and_links_nothing():
    line = a_line(50_394)
    private = replace(line, private_at=AT)
    order = placed(50_000, code=394)

    assert pays(line, order)
    assert is_linked(line, receipt_of_sari(line))
    assert not pays(private, order)
    assert not is_linked(private, receipt_of_sari(line))


def test_two_orders_that_a_line_fits_equally_open_a_choice():
    line = a_line(text="TRSF CR SARI")

    assert first_button(line, order_of("Sari", line)) is LineAction.ACCEPT
    assert first_button(line, order_of("Sari", line), order_of("Sari", line)) is LineAction.CHOOSE


def test_a_private_line_returns_only_for_an_order_that_staff_have_not_rejected():
    line = replace(a_line(), private_at=AT)
    [order] = ranked(line, order_of("Sari", line))

    assert has_returned(line, [order])
    assert not has_returned(replace(line, rejected_ids=order.ids), [order])


@pytest.mark.parametrize(
    ("text", "has_rival", "links"),
    [
        ("TRSF CR", False, True),
        ("TRSF CR", True, False),
        ("TRSF CR SARI", True, True),
        ("TRSF CR BUDI", False, False),
    ],
)
def test_a_line_links_to_a_receipt_only_if_no_other_customer_fits(text, has_rival, links):
    line = a_line(text=text)
    rivals = [order_of("Budi", line)] if has_rival else []

    assert is_linked(line, receipt_of_sari(line), *rivals) is links


@pytest.mark.parametrize(("hours_before", "links"), [(0, True), (3, False)])
def test_a_line_after_her_earlier_instalment_may_be_the_next(hours_before, links):
    line = a_line(text="TRSF CR SARI")
    receipt = receipt_of_sari(line, at=AT - timedelta(hours=hours_before))

    assert is_linked(line, receipt, order_of("Sari", line)) is links


def test_one_tap_pays_an_order_only_with_a_code_or_a_name_and_without_a_rival():
    common = a_line()
    named = a_line(text="TRSF CR SARI")
    coded = a_line(50_394)
    twins = [order_of(name, coded, code=394) for name in ("Sari", "Budi")]

    assert first_button(common, order_of("Sari", common)) is LineAction.CHOOSE
    assert first_button(named, order_of("Sari", named)) is LineAction.ACCEPT
    assert first_button(coded, twins[0]) is LineAction.ACCEPT
    assert first_button(coded, *twins) is LineAction.CHOOSE


def test_an_order_that_only_a_hint_leads_to_is_never_certain():
    line = a_line(50_394)
    order = order_of("Sari", line, code=394)

    assert first_button(line, order) is LineAction.ACCEPT
    assert first_button(line, replace(order, rests_on_hint=True)) is LineAction.CHOOSE


def test_a_transfer_is_taken_for_a_cash_order_only_with_its_customers_name():
    def offered(line):
        return first_button(line, instalment(line, "Sari", [placed(50_000, PaymentMethod.CASH)]))

    assert offered(a_line()) is LineAction.PRIVATE
    assert offered(a_line(text="TRSF CR SARI")) is LineAction.CHOOSE


@pytest.mark.parametrize(("held", "sums"), [(80_000, {30_000, 80_000}), (0, set())])
def test_a_qris_settlement_takes_only_receipts_that_are_not_settled(held, sums):
    receipts = [QrisReceipt(30_000, AT), QrisReceipt(50_000, AT + MINUTE)]

    possible = settleable_sums(a_line(80_000, at=AT + DAY), receipts, held, CALENDAR)

    assert {total for total in possible if total > 0} == sums
