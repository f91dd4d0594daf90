"""A proposed payment whose money may be in the books already."""

from dataclasses import replace
from datetime import timedelta

from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import PaymentBasis, ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.same_money import find_same_money, unspoken_for
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, TENANT, a_tenant, rp


def a_card(amount, **fields):
    content = ProposedPayment(
        order_id=None, amount=rp(amount), method=None, paid_at=AT, paid_before=rp(0), **fields
    )
    return Proposal.create(
        tenant_id=TENANT, conversation_id=new_id(), content=content, quoted_ids=(), at=AT
    )


def a_receipt(amount, at=AT):
    receipt = Payment.record(
        tenant_id=TENANT,
        order_id=new_id(),
        is_production=True,
        reference="KB-2603-0001",
        amount=rp(amount),
        received=rp(amount),
        method=ManualMethod.BANK_TRANSFER,
        actor="Ani",
        note="",
        at=at,
    )
    return replace(receipt, balance=replace(receipt.balance, captured=amount))


def test_only_one_equal_receipt_of_that_time_is_certainly_the_same_money():
    def found(*receipts):
        same = find_same_money(a_card(50_000), receipts, a_tenant())
        return same.certain, len(same.similar)

    equal = a_receipt(50_000)

    assert found(equal) == (equal, 1)
    assert found(equal, a_receipt(50_000)) == (None, 2)
    assert found(a_receipt(80_000)) == (None, 1)
    assert found(a_receipt(50_000, AT - timedelta(days=20))) == (None, 0)


def test_a_receipt_may_hold_a_card_until_other_sure_cards_account_for_all_of_it():
    receipt = a_receipt(100_000)

    def is_free(*others):
        for other in others:
            other.close(ProposalStatus.RECORDED_ELSEWHERE, at=AT, recorded_as=receipt.id)
        return unspoken_for(a_card(50_000), [receipt], others) == [receipt]

    assert is_free(a_card(50_000))
    assert not is_free(a_card(50_000), a_card(50_000))
    assert is_free(a_card(100_000, basis=PaymentBasis.CUSTOMER))
