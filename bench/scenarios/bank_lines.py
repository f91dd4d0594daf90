"""Bank lines: a statement with ten times the lines, and ten times the orders that they pay."""

import random
from datetime import timedelta
from decimal import Decimal
from functools import partial
from statistics import median
from time import perf_counter

from bench.report import Row, ratios, row
from bench.runner import Options
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.bank_readings import BankReading, IncomingLine, LineSource
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database, open_database
from tests.support import rows
from tests.support.commerce.payments.settings import ACCOUNT, offer_every_method
from tests.support.fakes.memory_provider import MemoryGateways
from tests.support.servers.postgres import PostgresForTests, TestDatabase

_SMALL = 300
_WARM_UP = 100
_LINES_PER_ORDER = 20
_OTHER_AMOUNTS = (150_000, 75_000, 312_000, -2_500, -1_500_000)
_STEPS = {"new": LineSource.FILE, "again": LineSource.API}


class BankLines:
    name = "bank-lines"
    title = "Bank lines: ten times the lines"

    async def run(self, options: Options) -> list[Row]:
        small = _WARM_UP if options.quick else round(_SMALL * options.scale)
        large = 10 * small
        times: dict[tuple[str, int], list[float]] = {
            (step, size): [] for step in _STEPS for size in (small, large)
        }
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            async with open_database(db.settings) as database:
                await _measure(db, database, _WARM_UP)
                for size in (small, large) * options.rounds:
                    for step, taken in (await _measure(db, database, size)).items():
                        times[step, size].append(taken)

        options.notes[self.name] = "In process. " + ", ".join(
            f"{size} lines {step} {median(taken):.2f} s" for (step, size), taken in times.items()
        )
        return [
            row(f"bank-lines.{step}", ratios(times[step, large], times[step, small]))
            for step in _STEPS
        ]


async def _measure(db: TestDatabase, database: Database, size: int) -> dict[str, float]:
    """Add a month's lines to a new shop from one source, then from another."""
    tenant = await rows.a_tenant(db)
    awaited = await _place_orders(db, database, tenant, size // _LINES_PER_ORDER)
    lines = _statement(size, awaited)
    await db.execute("ANALYZE")
    service = BankLineService(partial(SqlUnitOfWork, database), random.Random(1))

    taken = {}
    for step, source in _STEPS.items():
        reading = BankReading(source=source, account_number=ACCOUNT.number, lines=lines)
        began = perf_counter()
        result = await service.add(tenant, reading)
        taken[step] = perf_counter() - began
        expected = (size, len(awaited)) if step == "new" else (0, 0)
        assert (result.added, result.paid) == expected, (result.added, result.paid)
    return taken


def _statement(size: int, awaited: list[int]) -> list[IncomingLine]:
    """Build a month of lines with few amounts. It ends with the transfers for the orders."""
    rng = random.Random(size)
    now = utc_now()
    others = size - len(awaited)
    lines = []
    balance = 10**10
    for number, amount in enumerate((*rng.choices(_OTHER_AMOUNTS, k=others), *awaited)):
        balance += amount
        age = timedelta(days=30) * max(others - number, 0) / others
        line = IncomingLine(
            source_id=str(number),
            time=now - age,
            amount=Decimal(amount),
            balance=Decimal(balance),
            text=f"TRSF E-BANKING PELANGGAN {number}",
        )
        lines.append(line)
    return lines


async def _place_orders(
    db: TestDatabase, database: Database, tenant: TenantId, count: int
) -> list[int]:
    """Place an order for each of so many customers, and return their coded totals."""
    uow = partial(SqlUnitOfWork, database)
    await offer_every_method(
        uow, tenant, methods=(PaymentMethod.BANK_TRANSFER,), unique_amount=True
    )
    variant = VariantDraft(sku="K", name="250g", price=Money(65_000, "IDR"), on_hand=count)
    product = await ProductService(uow, utc_now).create(
        tenant, ProductDraft(name="Kopi", variants=[variant])
    )
    orders = OrderService(uow, PaymentStatusSync(uow, MemoryGateways({})))

    totals = []
    for number in range(count):
        customer = await rows.a_customer(db, tenant, address=f"62812{number:08}@c.us")
        item = ItemChange(product_id=product.id, variant_id=product.variants[0].id, quantity=1)
        draft = await orders.change_basket(tenant, customer, [item])
        await orders.set_delivery(tenant, draft.id, PICK_UP)
        shown = await orders.show(tenant, draft.id)
        totals.append((await orders.confirm(tenant, draft.id, shown.recap)).total.amount)
    return totals
