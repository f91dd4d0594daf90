"""Labels and quick replies where conversations are held."""

from functools import partial

import pytest

from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.quick_reply_service import (
    QuickReplyService,
    ReplyIncomplete,
)
from commerce_agent.domain.entities.label import Label, LabelInactive, LabelNameTaken
from commerce_agent.domain.entities.quick_reply import ReplyDraft, ShortcutTaken
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ConversationId, new_id
from tests.integration.commerce_agent.conversations.conftest import Desk
from tests.support.waha_webhooks import CUSTOMER

LID = "99887766554433@lid"


def service(desk: Desk) -> LabelService:
    return LabelService(partial(SqlUnitOfWork, desk.work.database))


def replies(desk: Desk) -> QuickReplyService:
    return QuickReplyService(partial(SqlUnitOfWork, desk.work.database))


async def a_label(desk: Desk, name: str = "Retur") -> Label:
    return await service(desk).create(desk.tenant, name=name, color="#e74c3c")


async def standing(desk: Desk) -> list[tuple[str, str, str]]:
    found = await SqlHelpdeskQueries(desk.work.database).labels_on(
        desk.tenant, await desk.conversation_id()
    )
    return [(each.name, each.applied_by, each.actor) for each in found]


async def test_a_batch_is_put_on_once_and_taken_off_again(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.hears("halo", chat=LID)
    retur, vip = await a_label(desk), await a_label(desk, "VIP")
    here, there = await desk.conversation_id(), await desk.conversation_id(LID)
    labels = service(desk)
    first = await labels.apply(desk.tenant, [here], [retur.id], actor="Ani", reason="rusak")

    nowhere = ConversationId(new_id())
    batch = await labels.apply(
        desk.tenant, [here, there, there, nowhere], [retur.id, vip.id], actor="Budi"
    )
    assert (len(first.standing), len(batch.standing)) == (1, 3)
    counted = await SqlHelpdeskQueries(desk.work.database).labels(desk.tenant)
    assert [(label.name, count) for label, count in counted] == [("Retur", 2), ("VIP", 2)]

    await labels.remove(desk.tenant, there, vip.id, actor="Ani")
    assert len(await labels.undo(desk.tenant, batch.batch_id, actor="Budi")) == 2
    assert await labels.undo(desk.tenant, batch.batch_id, actor="Budi") == []
    assert await standing(desk) == [("Retur", "person", "Ani")]
    assert await desk.count("conversation_labels") == 4
    assert await desk.count("domain_events", "name = 'conversation.labelled'") == 4
    assert await desk.count("domain_events", "name = 'conversation.unlabelled'") == 3


async def test_names_belong_to_one_label_and_old_labels_are_not_applied(desk: Desk) -> None:
    await desk.hears("halo")
    label = await a_label(desk)
    with pytest.raises(LabelNameTaken):
        await a_label(desk)
    await service(desk).change(desk.tenant, label.id, active=False)
    with pytest.raises(LabelInactive):
        await service(desk).apply(
            desk.tenant, [await desk.conversation_id()], [label.id], actor="Ani"
        )
    assert await standing(desk) == []


async def test_the_ai_uses_the_shop_s_labels_unless_it_may_make_its_own(desk: Desk) -> None:
    await desk.hears("paketnya rusak")
    await a_label(desk)
    labels, here = service(desk), await desk.conversation_id()
    wanted = ["retur ", "Marah"]

    assert await labels.available(desk.tenant) == '{"labels":[{"name":"Retur","use":""}]}'
    said = await labels.label_by_ai(desk.tenant, here, wanted, reason="rusak", confidence=0.9)
    assert said == '{"applied":["Retur"],"unknown":["Marah"]}'
    assert await standing(desk) == [("Retur", "ai", "ai")]

    uow = partial(SqlUnitOfWork, desk.work.database)
    async with uow(desk.tenant) as work:
        tenant = await work.tenants.get(desk.tenant)
        rules = {"ai_makes_labels": True}
        tenant.set_service_rules(type(tenant.service)(**rules), at=await work.now())
        await work.commit()
    said = await labels.label_by_ai(desk.tenant, here, wanted)
    assert said == '{"applied":["Retur","Marah"],"unknown":[]}'
    assert await labels.unlabel_by_ai(desk.tenant, here, "RETUR") == '{"removed":true}'
    assert await labels.unlabel_by_ai(desk.tenant, here, "RETUR") == '{"removed":false}'
    assert await standing(desk) == [("Marah", "ai", "ai")]


async def test_two_conversations_that_become_one_keep_each_label_once(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.hears("halo", chat=LID)
    both, one = await a_label(desk), await a_label(desk, "VIP")
    here, there = await desk.conversation_id(), await desk.conversation_id(LID)
    await service(desk).apply(desk.tenant, [here, there], [both.id], actor="Ani")
    await service(desk).apply(desk.tenant, [there], [one.id], actor="Ani")

    await desk.deliver(desk.hooks.message("ini aku", chat=LID, alternate=CUSTOMER))
    assert await desk.do(await desk.claim("inbox.waha")) == "done"

    assert [name for name, _, _ in await standing(desk)] == ["Retur", "VIP"]
    assert await desk.count("conversation_labels") == 3


async def test_a_shortcut_is_written_out_where_staff_send_it(desk: Desk) -> None:
    await desk.hears("halo")
    draft = ReplyDraft(shortcut="/hello", content="Halo {{customer.name}}, ini {{staff.name}}.")
    await replies(desk).create(desk.tenant, draft)
    with pytest.raises(ShortcutTaken):
        await replies(desk).create(desk.tenant, draft)
    here = await desk.conversation_id()

    with pytest.raises(ReplyIncomplete) as gap:
        await desk.people.send_as_staff(desk.tenant, here, "/hello Ada yang bisa?", actor="Ani")
    assert gap.value.data == {"missing": "customer.name"}
    assert (await desk.bubbles(), (await desk.conversation())["owner"]) == ([], "ai")

    await desk.db.execute("UPDATE customers SET name = 'Sari'")
    await desk.people.send_as_staff(desk.tenant, here, "/hello Ada yang bisa?", actor="Ani")
    await desk.people.send_as_staff(desk.tenant, here, "/kilo 50rb", actor="Ani")
    assert await desk.bubbles() == ["Halo Sari, ini Ani. Ada yang bisa?", "/kilo 50rb"]
    assert await desk.db.fetchval("SELECT used FROM quick_replies") == 1
