"""Erasing a customer deletes only their files, whatever paths their messages name."""

from functools import partial

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.fakes.waha_webhooks import file

JPEG = b"\xff\xd8\xff\xe0 a photo"


async def test_the_files_of_other_shops_and_customers_survive_an_erasure(waha_env):
    chat_env = waha_env.chat_env
    waha_env.waha.files["/api/files/default/photo.jpg"] = (JPEG, "image/jpeg")
    await chat_env.deliver(chat_env.hooks.message("bukti", media=file()))
    await chat_env.drain()
    [proof] = waha_env.files()
    folder = proof.parents[2]
    foreign = folder / str(new_id()) / "chats" / "a.jpg"
    foreign.parent.mkdir(parents=True)
    foreign.write_bytes(JPEG)
    other = "6281230000002@c.us"
    await chat_env.hears("halo", chat=other)
    await chat_env.drain()
    await chat_env.all_sent()
    [chat] = await chat_env.db.fetch("SELECT * FROM conversations WHERE address = $1", other)
    for table, change, path in (
        ("sends", "media = jsonb_build_object('path', $2::text)", proof),
        (
            "messages",
            "content = jsonb_build_object('file', jsonb_build_object('path', $2::text))",
            foreign,
        ),
    ):
        update = f"UPDATE {table} SET {change} WHERE conversation_id = $1"
        await chat_env.db.execute(update, chat["id"], str(path.relative_to(folder)))

    customers = CustomerService(partial(SqlUnitOfWork, chat_env.work.database), utc_now)
    await customers.forget(chat_env.tenant, chat["customer_id"])

    assert (await chat_env.drain()).count("file.remove done") == 2
    assert set(waha_env.files()) == {proof, foreign}
