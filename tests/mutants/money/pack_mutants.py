"""Faults of packs."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

TESTS = "tests/integration/gateway/catalogue/test_packs.py"
SHARED = f"{TESTS}::test_a_carton_and_loose_pieces_use_one_stock_and_cost"

PACKS = (
    Mutant(
        name="carton-takes-one-piece",
        breaks="a carton takes a single piece from stock",
        file=f"{AGENT}/domain/services/catalogue/stock_use.py",
        old="line.quantity * content.count",
        new="line.quantity",
        tests=(SHARED,),
        says="== (50, 0)",
    ),
    Mutant(
        name="carton-costs-one-piece",
        breaks="a carton's profit is reported at the cost of a single piece",
        file=f"{AGENT}/infrastructure/persistence/orders/costs.py",
        old="position, coalesce(l.pack_count, 1) * ",
        new="position, ",
        tests=(SHARED,),
        says="== (153_000, 125_000)",
    ),
    Mutant(
        name="correction-takes-the-new-count",
        breaks="a corrected order gets today's carton at the price of the old one",
        file=f"{AGENT}/domain/services/orders/corrections.py",
        old="packs.get(line.variant_id, line.pack)",
        new="line.pack",
        tests=(f"{TESTS}::test_an_order_keeps_its_count_through_a_correction_and_an_exchange",),
        says="== (200, 80)",
    ),
)
