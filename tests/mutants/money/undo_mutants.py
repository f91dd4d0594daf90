"""Faults of undoing: each leaves a trace of a mistake in the twin shops' books."""

from tests.mutants.money.payment_mutants import SERVICES
from tests.mutants.mutant import Mutant

TWINS = "tests/integration/gateway/activity/test_twin_shops.py"
EVERY_KIND = f"{TWINS}::test_every_kind_of_step_is_made_by_mistake"


def _mutant(name: str, breaks: str, module: str, old: str, new: str) -> Mutant:
    file = f"{SERVICES}/activity/{module}.py"
    return Mutant(
        name=name, breaks=breaks, file=file, old=old, new=new, tests=(EVERY_KIND,), says="differ"
    )


UNDO = (
    _mutant(
        "void-keeps-the-goods",
        "a voided sale's goods stay out of the stock",
        "voiding",
        "    await restock_voided(uow, order)\n",
        "",
    ),
    _mutant(
        "void-keeps-the-card",
        "a voided sale's card stays closed",
        "voiding",
        "if not await reopen_cards_of(uow, order.id, undoing):",
        "if True:",
    ),
    _mutant(
        "undone-payment-stays",
        "an undone payment stays in its account",
        "payments",
        "    await reverse_entered(uow, await entries_of(uow, step.payment_id), undoing)\n",
        "    await entries_of(uow, step.payment_id)\n",
    ),
    _mutant(
        "undone-correction-keeps-its-account",
        "a payment stays in the account to which it was wrongly moved",
        "payments",
        "    right = await correct_receipt(",
        "    return\n    right = await correct_receipt(",
    ),
    _mutant(
        "undone-waiver-stays",
        "a customer does not owe again what was wrongly waived",
        "orders",
        "await owe_again(uow, order, undoing, waived=waived)",
        "pass",
    ),
    _mutant(
        "reinstated-without-stock",
        "an order that is no longer cancelled holds no goods",
        "orders",
        "await _follow(uow, order if was_lost else before, order)",
        "await _follow(uow, order, order)",
    ),
    _mutant(
        "dismissed-card-stays-closed",
        "a dismissed card does not open again",
        "cards",
        "in (ProposalStatus.DISMISSED, ProposalStatus.RECORDED_ELSEWHERE):",
        "is ProposalStatus.RECORDED_ELSEWHERE:",
    ),
    _mutant(
        "undone-cost-stays",
        "a mistyped cost stays in the average",
        "stock",
        "await uow.stock.undo_cost(step.variant_id, step.change_id)",
        "pass",
    ),
    _mutant(
        "undone-refund-stays",
        "an undone refund's money stays out of its account",
        "returns",
        "if find_payout(payment, step.refund_id).reversed_at is None:",
        "if find_payout(payment, step.refund_id).reversed_at is not None:",
    ),
    _mutant(
        "undone-opening-balance-stays",
        "an account keeps a wrong opening balance",
        "accounts",
        "await uow.money_accounts.save(earlier)",
        "await uow.money_accounts.save(account)",
    ),
)
