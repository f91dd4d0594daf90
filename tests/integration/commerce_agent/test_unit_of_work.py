"""The unit of work writes every store, and what the handlers of its events change."""

import pytest

from commerce_agent.application.event_handlers import EVENT_HANDLERS, ForEach
from commerce_agent.application.ports.turns.shop_agent import ModelResponseStep
from commerce_agent.application.ports.turns.store import JournalEntry
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.events.customer_events import CustomerCreated, CustomerUpdated
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.infrastructure.persistence.base.identity_map import IdentityMap
from commerce_agent.infrastructure.persistence.base.lazy import store_names, tenant_store
from commerce_agent.infrastructure.persistence.customers.repository import SqlCustomerRepository
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from tests.support import rows


@pytest.fixture
async def tenant(test_database):
    return await rows.a_tenant(test_database)


async def new_customer(uow):
    return Customer.from_first_message(
        tenant_id=uow.tx.tenant_id, addresses=(rows.CUSTOMER,), push_name="Budi", at=await uow.now()
    )


async def names(test_database, table):
    return sorted(row["name"] for row in await test_database.fetch(f"SELECT name FROM {table}"))


async def test_declaring_a_store_is_enough_for_it_to_be_written(database, test_database, tenant):
    class WithLeads(SqlUnitOfWork):
        leads = tenant_store(SqlCustomerRepository)

    async with WithLeads(database, tenant) as uow:
        uow.leads.add(await new_customer(uow))
        await uow.commit()

    assert await names(test_database, "customers") == ["Budi"]
    assert await names(test_database, "domain_events") == ["customer.created"]


@pytest.mark.parametrize(("epoch", "is_stored"), [(0, True), (7, False)])
async def test_a_journal_step_is_stored_only_under_its_lease(
    database, test_database, tenant, epoch, is_stored
):
    channel = await rows.a_channel(test_database, tenant)
    conversation = await rows.a_conversation(test_database, tenant, channel)
    turn = await rows.a_turn(test_database, conversation)
    entry = JournalEntry(step=1, call=0, body=ModelResponseStep(text="Halo"))
    lease = Lease(conversation_id=conversation.id, worker=new_id(), epoch=epoch)

    assert await SqlUnitOfWork(database, tenant).commit_step(turn, entry, lease) is is_stored
    assert await test_database.fetchval("SELECT EXISTS (TABLE turn_steps)") is is_stored


async def test_every_store_is_declared_and_one_that_tracks_aggregates_can_flush(database, tenant):
    async with SqlUnitOfWork(database, tenant) as uow:
        stores = {name: getattr(uow, name) for name in store_names(SqlUnitOfWork)}
    tracking = [
        name
        for name, store in stores.items()
        if any(isinstance(each, IdentityMap) for each in vars(store).values())
    ]

    assert stores.keys() == UnitOfWork.__annotations__.keys() - {"tx", "replayed"}
    assert "orders" in tracking
    assert [name for name in tracking if not hasattr(stores[name], "flush")] == []


async def test_what_a_handler_changes_is_written_and_its_events_are_handled(
    database, test_database, tenant, monkeypatch
):
    updates = []

    async def rename(uow, event):
        customer = await uow.customers.get(event.customer_id)
        customer.name = None
        customer.set_push_name("Pak Budi", at=event.occurred_at)

    async def collect(_uow, event):
        updates.append(event.fields)

    step = ForEach({CustomerCreated: rename, CustomerUpdated: collect})
    monkeypatch.setitem(EVENT_HANDLERS, "test", step)

    async with SqlUnitOfWork(database, tenant) as uow:
        uow.customers.add(await new_customer(uow))
        await uow.commit()

    assert await names(test_database, "customers") == ["Pak Budi"]
    assert await names(test_database, "domain_events") == ["customer.created", "customer.updated"]
    assert updates == [("name",)]
