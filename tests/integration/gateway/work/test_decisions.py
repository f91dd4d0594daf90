"""The console's one card and one handler, with each kind of decision."""

import pytest

from commerce_agent.domain.entities.orders.decisions import Answer, Decision
from commerce_agent.domain.value_objects.tenants.role import MemberPreset
from commerce_agent.infrastructure.persistence.orders.tables import HAS_PAYMENT_QUESTION
from shared.channels.waiting_sql import AWAITS_APPROVAL, HAS_WAITING_DEAL, HAS_WAITING_REQUEST
from shared.kernel.ids import new_id
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner

STARTED_BY = {
    Decision.CORRECTION: "change_request",
    Decision.CANCELLATION: "cancel_request",
    Decision.APPROVAL: "approval",
    Decision.DEAL: "deal",
    Decision.PAYMENT_QUESTION: "payment_question",
}
IN_SQL = {
    Decision.CORRECTION: HAS_WAITING_REQUEST,
    Decision.CANCELLATION: HAS_WAITING_REQUEST,
    Decision.APPROVAL: AWAITS_APPROVAL,
    Decision.DEAL: HAS_WAITING_DEAL,
    Decision.PAYMENT_QUESTION: HAS_PAYMENT_QUESTION,
}
ADMITTED = {
    Decision.CORRECTION: {"cashier", "chat"},
    Decision.CANCELLATION: {"cashier", "chat"},
    Decision.APPROVAL: {"cashier", "chat"},
    Decision.DEAL: set(),
    Decision.PAYMENT_QUESTION: {"cashier"},
    Decision.CHANGE_APPROVAL: {"cashier", "chat"},
    Decision.PROPOSAL: {"cashier", "chat"},
    Decision.OTHER_PROOF: {"cashier", "chat"},
}
ANSWERS = [(decision, answer) for decision in Decision for answer in decision.rules.answers]


async def only_order(work):
    order_id = await work.db.fetchval("SELECT id FROM orders WHERE tenant_id = $1", work.shop.id)
    async with work.uow(work.shop.id) as uow:
        return await uow.orders.get(order_id)


@pytest.mark.parametrize(("decision", "answer"), ANSWERS)
async def test_each_answer_ends_its_decision(http, work, owner, decision, answer):
    await getattr(work, STARTED_BY[decision])()
    order = await only_order(work)
    url = f"/console/orders/{order.id}"
    page = "/console/orders/payment-questions" if decision is Decision.PAYMENT_QUESTION else url
    assert f'id="{decision}-{order.id}"' in await text_of(http, page, owner)
    is_waiting = f"SELECT {IN_SQL[decision]} FROM orders WHERE id = $1"
    assert await work.db.fetchval(is_waiting, order.id)
    form = {"version": order.version, "total": order.total.amount, "reason": "X", "method": "cash"}

    tap = await http.post(f"{url}/decisions/{decision}/{answer}", data=form, headers=owner)

    assert tap.is_success, tap.text
    assert (await only_order(work)).decisions == ()
    assert not await work.db.fetchval(is_waiting, order.id)


async def test_an_answer_that_is_not_offered_or_is_incomplete_changes_nothing(http, work, owner):
    await work.cancel_request()
    await work.payment_question({"id": str((await only_order(work)).id)})
    order = await only_order(work)
    url = f"/console/orders/{order.id}/decisions"

    for path, status in (
        ("cancellation/approve", 404),
        ("cancellation/decline", 422),
        ("payment_question/approve", 422),
    ):
        tap = await http.post(f"{url}/{path}", data={"version": order.version}, headers=owner)
        assert tap.status_code == status, path
    assert (await only_order(work)).version == order.version


@pytest.mark.quick
@pytest.mark.parametrize("preset", MemberPreset)
async def test_a_preset_answers_only_with_the_decisions_right(http, gateway_db, shop, preset):
    _, member = await console_member(gateway_db, shop, "agent", preset=preset)

    for decision in Decision:
        for answer in Answer:
            url = f"/console/orders/{new_id()}/decisions/{decision}/{answer}"
            tap = await http.post(url, data={"version": 1, "method": "cash"}, headers=member)
            assert tap.status_code == (404 if preset in ADMITTED[decision] else 403), url
