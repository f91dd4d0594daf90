"""The sentences that releases stored give the same cause in Python and in SQL."""

from sqlalchemy import select, text

from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.infrastructure.persistence.conversations.pause_causes import (
    has_pause_cause,
    has_pause_cause_sql,
)
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork

STORED = {
    "taken over by the AI only assists": PauseCause.TAKEN_OVER,
    "handed over: too_many_replies": PauseCause.HANDED_OVER,
    "typed on the phone": PauseCause.TYPED_ON_PHONE,
    "the AI was paused for the whole shop": PauseCause.SHOP_PAUSE,
    "the AI's model cannot answer": PauseCause.MODEL_OUTAGE,
    "the AI only assists": PauseCause.ASSISTED,
    "something else": None,
    None: None,
}


async def test_each_stored_sentence_has_its_cause(chat_env):
    await chat_env.hears("halo")
    chat_id = await chat_env.conversation_id()

    for sentence, expected in STORED.items():
        await chat_env.db.execute("UPDATE conversations SET owner_reason = $1", sentence)
        async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
            chat = await uow.conversations.get(chat_id)
            assert chat.pause_cause is expected
            for cause in PauseCause:
                as_text = text(f"SELECT {has_pause_cause_sql('c', cause)} FROM conversations c")
                assert await uow.tx.connection.scalar(as_text) is (cause is expected)
                has_cause = await uow.tx.connection.scalar(select(has_pause_cause(cause)))
                assert bool(has_cause) is (cause is expected)
