"""Faults of shipping: where an order may go, and which fee it gets."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import DID_NOT_RAISE, Mutant

SHIPPING = (
    Mutant(
        name="delivery-area-ignored",
        breaks="a shop that delivers only in Bandung accepts Jayapura",
        file=f"{AGENT}/domain/services/delivery/routes.py",
        old="rules.area.match_place(place) if rules.area else Coverage.INSIDE",
        new="Coverage.INSIDE",
        tests=(
            "tests/unit/commerce_agent/domain/delivery/test_routes.py"
            "::test_a_shop_that_delivers_in_bandung_refuses_jayapura",
        ),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="stale-quote-charged",
        breaks="a heavier parcel ships for the fee of a lighter one",
        file=f"{AGENT}/application/services/delivery/terms.py",
        old="if quote is None or not quote.fits(",
        new="if quote is None or False and quote.fits(",
        tests=(
            "tests/integration/gateway/delivery/test_delivery_rest.py"
            "::test_a_quote_for_another_weight_is_never_charged",
        ),
        says='assert (await orders_api.ask("POST", f"{path}/show")).status_code == 409',
    ),
)
