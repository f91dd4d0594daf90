"""Faults where money comes in."""

from tests.mutants.mutant import Mutant

PAYMENT = "services/commerce-agent/src/commerce_agent/infrastructure/payment"
CONTRACT = "tests/integration/commerce_agent/payments/providers/test_gateway_contract.py"
MIDTRANS = "tests/unit/commerce_agent/infrastructure/test_midtrans.py"

PROVIDERS = (
    Mutant(
        name="payment-signature-not-compared",
        breaks="a forged Midtrans webhook is accepted",
        file=f"{PAYMENT}/midtrans_wire.py",
        old="return any(hmac.compare_digest(each, given.lower()) for each in expected)",
        new="return any(len(each) == len(given) for each in expected)",
        tests=(f"{MIDTRANS}::test_nothing_that_is_signed_can_be_changed",),
        says="assert not is_signed(a_body(**change), KEY)",
    ),
    Mutant(
        name="payment-signature-without-the-amount",
        breaks="a signed notification may name another amount",
        file=f"{PAYMENT}/midtrans_wire.py",
        old='payload = f"{order_id}{status_code}{gross_amount}{key}"',
        new='payload = f"{order_id}{status_code}{key}"',
        tests=(f"{MIDTRANS}::test_the_signature_is_the_published_one",),
        says='assert signature("1111", "200", "100000.00", KEY) == SIGNED',
    ),
    Mutant(
        name="payment-environment-ignored",
        breaks="an account of the test environment asks for real money",
        file=f"{PAYMENT}/midtrans_client.py",
        old="(server, server) if server else _SERVERS[is_production]",
        new="(server, server) if server else _SERVERS[True]",
        tests=(f"{MIDTRANS}::test_an_account_asks_its_own_environment",),
        says='assert url == f"{server}/snap/v1/transactions"',
    ),
    Mutant(
        name="payment-fraud-status-ignored",
        breaks="a card payment under fraud review counts as paid",
        file=f"{PAYMENT}/midtrans_wire.py",
        old='match read_text(payload, "fraud_status"):',
        new='match "accept":',
        tests=(f"{MIDTRANS}::test_every_status_has_its_meaning",),
        says="assert (read.state, read.is_production) == (state, True)",
    ),
    Mutant(
        name="payment-page-outlives-its-order",
        breaks="a customer can pay after the stock was given back",
        file=f"{PAYMENT}/midtrans_client.py",
        old='"page_expiry": {"unit": "minute", "duration": minutes},',
        new='"page_expiry": {"unit": "minute", "duration": minutes + 60},',
        tests=(f"{MIDTRANS}::test_the_page_ends_before_its_time_by_both_clocks",),
        says='assert body["page_expiry"] == {"unit": "minute", "duration": 57}',
    ),
    Mutant(
        name="payment-token-not-compared",
        breaks="a forged Xendit webhook is accepted",
        file=f"{PAYMENT}/xendit_client.py",
        old="hmac.compare_digest(str(self._token).encode(), given)",
        new="bool(given)",
        tests=(f"{CONTRACT}::test_a_webhook_is_genuine_only_with_the_accounts_secret[xendit]",),
        says="assert not wired.gateway.is_genuine(other, forged)",
    ),
)
