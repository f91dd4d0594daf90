"""Makes contacts private, and searches the whole database for their words."""

from functools import partial

from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.conversations.contact_modes import ContactModeService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.fakes.waha_webhooks import CUSTOMER

SECRET = "bapak masuk rumah sakit"


def contact_modes(chat_env):
    uow = partial(SqlUnitOfWork, chat_env.work.database)
    return ContactModeService(uow, AiModeService(uow, CacheChangeNotifier(chat_env.cache)))


async def make_private(chat_env, address=CUSTOMER, *, erase=False):
    service = contact_modes(chat_env)
    return await service.mark_private(chat_env.tenant, [address], "Adik", erase=erase, actor="Rina")


async def tables_with(db, text):
    """List the tables that hold the text, also as bytes."""
    tables = await db.fetch("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    query = " UNION ".join(
        f"SELECT '{name}' FROM {name} entry WHERE entry::text ~ $1" for [name] in tables
    )
    return [name for [name] in await db.fetch(query, f"{text}|{text.encode().hex()}")]
