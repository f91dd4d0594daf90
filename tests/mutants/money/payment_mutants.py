"""Faults of money and stock: what is believed, what is counted, what is given away."""

from tests.mutants.mutant import DID_NOT_RAISE, Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
SERVICES = f"{AGENT}/application/services"
STOCK = f"{AGENT}/infrastructure/persistence/catalogue/stock.py"
RECORDED = "shared/persistence/migrations/versions/0047_recorded_payments.py"
OUTCOMES = "tests/integration/commerce_agent/payments/test_payment_outcomes.py"
CANCELLATION = "tests/integration/commerce_agent/payments/test_cancellation.py"
GRAPH = "tests/integration/commerce_agent/payments/test_payment_graph.py"
RACES = "tests/integration/commerce_agent/payments/test_payment_races.py"
MIDTRANS = "tests/integration/commerce_agent/payments/providers/test_midtrans_payments.py"
SANDBOX = "tests/integration/commerce_agent/payments/test_sandbox_customers.py"
METHODS = "tests/integration/commerce_agent/payments/test_payment_methods.py"
SALE = "tests/integration/commerce_agent/agent/orders/test_sale.py"
OPEN = "tests/integration/commerce_agent/agent/orders/test_open_lines.py"
YES = "tests/integration/commerce_agent/agent/orders/test_yes_holds.py"
SELLING = "tests/integration/commerce_agent/orders/test_orders.py"

MONEY = (
    Mutant(
        name="amount-not-compared",
        breaks="a provider's payment of the wrong amount counts for the order",
        file=f"{AGENT}/domain/services/payments/rules.py",
        old="if money.amount != expected:",
        new="if money.amount <= 0:",
        tests=(f"{OUTCOMES}::test_only_exactly_what_was_asked_for_pays_an_order",),
        says='assert await payment_env.money() == {"captured": paid.amount, "unapplied"',
    ),
    Mutant(
        name="webhook-believed",
        breaks="a signed webhook alone marks an order as paid",
        file=f"{SERVICES}/payments/status_sync.py",
        old="                transaction_status = await find_status(gateway, payment)\n",
        new="""                from commerce_agent.application.ports.payments import gateway as port

                transaction_status = TransactionStatus(
                    reference=payment.reference,
                    state=port.TransactionState.PAID,
                    amount=payment.amount,
                    is_production=payment.is_production,
                    raw={},
                )
""",
        tests=(f"{OUTCOMES}::test_a_webhook_alone_pays_nothing",),
        says='assert await payment_env.standing(order) == ("confirmed", 10, 2)',
    ),
    Mutant(
        name="sandbox-accepted",
        breaks="play money pays a real order",
        file=f"{SERVICES}/payments/outcomes.py",
        old="if self.transaction_status.is_production != self.payment.is_production:",
        new="if self.transaction_status.reference is None:",
        tests=(f"{OUTCOMES}::test_sandbox_payment_does_not_pay_a_real_order",),
        says='assert await payment_env.standing(order) == ("confirmed", 10, 2)',
    ),
    Mutant(
        name="evidence-not-asked-for",
        breaks="the database accepts a payment without a provider's status",
        file="shared/persistence/migrations/versions/0113_refund_methods.py",
        old="ELSIF NEW.captured > OLD.captured AND NOT EXISTS",
        new="ELSIF NEW.captured IS NULL AND NOT EXISTS",
        tests=(f"{OUTCOMES}::test_money_needs_evidence_and_books_that_balance",),
        says="with pytest.raises(asyncpg.CheckViolationError, match=refusal):",
    ),
    Mutant(
        name="second-page-possible",
        breaks="the database would take two open pages of one order",
        file=RECORDED,
        old="CREATE UNIQUE INDEX uq_payments_open",
        new="CREATE INDEX uq_payments_open",
        tests=(f"{GRAPH}::test_an_order_has_one_open_payment",),
        says="DID NOT RAISE UniqueViolationError",
    ),
    Mutant(
        name="hold-released-without-asking",
        breaks="stock is released while its customer is paying",
        file=f"{SERVICES}/orders/reservation_expiry.py",
        old="payment = await open_payment(uow, order)",
        new="payment = None",
        tests=(f"{OUTCOMES}::test_before_goods_are_free_again_the_provider_ends_the_page",),
        says='assert payment_env.provider.calls[-1] == f"expire {payment.reference}"',
    ),
    Mutant(
        name="order-cancelled-without-asking",
        breaks="an order is cancelled just after it was paid",
        file=f"{SERVICES}/orders/order_service.py",
        old="payment = await open_payment(uow, order)",
        new="payment = None",
        tests=(f"{CANCELLATION}::test_the_page_is_ended_before_the_goods_are_free",),
        says='assert payment_env.provider.calls[-1] == f"expire {payment.reference}"',
    ),
    Mutant(
        name="overtaken-answer-counts",
        breaks="an outdated failure undoes a later payment",
        file=f"{SERVICES}/payments/status_sync.py",
        old="return payment.status_at, payment.refund_key",
        new="return payment.created_at, payment.refund_key",
        tests=(f"{RACES}::test_an_answer_that_is_overtaken_undoes_nothing",),
        says='assert await payment_env.standing(order) == ("paid", 8, 0)',
    ),
    Mutant(
        name="money-counted-again",
        breaks="a payment reported twice is counted twice",
        file=f"{AGENT}/domain/entities/payments/attempt.py",
        old="not paid_id or not all(self.paid_ids) or paid_id in self.paid_ids",
        new="not paid_id or not all(self.paid_ids)",
        tests=(f"{OUTCOMES}::test_paid_twice_the_second_payment_is_unapplied_and_never_vanishes",),
        says="assert await payment_env.money() ==",
    ),
    Mutant(
        name="transaction-pays-twice",
        breaks="one DANA transaction pays two orders",
        file=f"{SERVICES}/payments/status_sync.py",
        old="if await _belongs_to_other_payment(uow, payment, transaction_status):",
        new="if transaction_status.reference is None:",
        tests=(f"{MIDTRANS}::test_of_two_payments_that_race_for_a_transaction_one_gets_it",),
        says="assert await payment_env.money() ==",
    ),
    Mutant(
        name="sandbox-for-everybody",
        breaks="a real customer pays with play money",
        file=f"{SERVICES}/payments/payment_account_service.py",
        old="simulated_only=True,",
        new="simulated_only=False,",
        tests=(f"{SANDBOX}::test_a_real_customer_gets_no_link",),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="reservation-read-then-written",
        breaks="concurrent buyers oversell the last units",
        file=STOCK,
        old="            moved = await self._update(_RESERVE, order, variant_id, wanted)\n"
        "            if moved is None:\n",
        new="            left = (await self._supply(SUPPLY, order, variant_id)).available\n"
        "            held = _RELEASE.values(reserved=variants.c.on_hand - left + _QUANTITY)\n"
        "            moved = left >= wanted and await self._update(\n"
        "                held, order, variant_id, wanted)\n"
        "            if not moved:\n",
        tests=(f"{SELLING}::test_blocked_reservation_sees_the_stock_left_by_the_first",),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="order-changed-with-open-link",
        breaks="the link for a changed order's old amount can still be paid",
        file=f"{SERVICES}/orders/corrections.py",
        old="if link.status.is_open:",
        new="if False:",
        tests=(
            "tests/integration/commerce_agent/payments/test_order_changes.py"
            "::test_a_change_corrects_the_order_and_then_closes_its_link",
        ),
        says="assert not is_payable",
    ),
    Mutant(
        name="lines-not-summed",
        breaks="an item added twice is reserved and charged only once",
        file=f"{AGENT}/domain/entities/orders/basket.py",
        old="return self.set_quantity(existing.id, units,",
        new="return self.set_quantity(existing.id, added.quantity,",
        tests=(
            "tests/unit/commerce_agent/domain/orders/test_order.py"
            "::test_the_same_variant_twice_is_one_line_of_the_sum",
        ),
        says="assert [(line.sku, line.quantity) for line in order.lines] == "
        '[("KS-1", 5), ("KS-2", 1)]',
    ),
    Mutant(
        name="models-yes-counts",
        breaks="the model's word alone places an order",
        file=f"{AGENT}/infrastructure/llm/tool_calls.py",
        old="            agreed=self.agreed,",
        new="            agreed=turn.asked and turn.asked.question,",
        tests=(f"{SALE}::test_a_model_cannot_say_yes_for_the_customer",),
        says='assert (await order(chat_env))["status"] == "draft"',
    ),
    Mutant(
        name="any-answer-is-a-yes",
        breaks="whatever a customer writes after the recap places the order",
        file=f"{AGENT}/application/agent_tools/confirmation.py",
        old="return is_yes(text, asked.question.recap.code, asked.delivery, asked.address)",
        new="return bool(text)",
        tests=(f"{SALE}::test_a_model_cannot_say_yes_for_the_customer",),
        says='assert (await order(chat_env))["status"] == "draft"',
    ),
    Mutant(
        name="unsure-is-a-yes",
        breaks="free wording places the order although the checking model is unsure, off or down",
        file=f"{AGENT}/application/agent_tools/confirmation.py",
        old="if verdict is Consent.YES or (",
        new="if verdict is not Consent.NO or (",
        tests=(f"{SALE}::test_a_model_cannot_say_yes_for_the_customer",),
        says='assert (await order(chat_env))["status"] == "draft"',
    ),
    Mutant(
        name="a-yes-covers-a-higher-total",
        breaks="a yes places an order whose price has risen since the recap",
        file=f"{AGENT}/domain/value_objects/orders/recap_content.py",
        old="return is_same_order and keeps_note and costs_no_more",
        new="return is_same_order and keeps_note",
        tests=(f"{YES}::test_prices_are_checked_again",),
        says="== (status, True)",
    ),
    Mutant(
        name="a-late-yes-needs-no-verdict",
        breaks="a yes to anything places the order of a recap that is hours old",
        file=f"{AGENT}/application/agent_tools/confirmation.py",
        old="return now - asked.at > RECAP_TTL",
        new="return False",
        tests=(f"{YES}::test_a_late_yes_to_something_else_places_nothing",),
        says='== "draft"',
    ),
    Mutant(
        name="a-bare-yes-drops-an-open-line",
        breaks="an order is placed without goods that the customer has asked for",
        file=f"{AGENT}/application/agent_tools/open_lines.py",
        old='is_plain_yes(context.customer_text, "")',
        new="False",
        tests=(f"{OPEN}::test_a_bare_yes_neither_drops_the_line_nor_places_the_order",),
        says="assert",
    ),
    Mutant(
        name="made-up-arguments-pass",
        breaks="a model may send a price, a tenant or a customer along",
        file=f"{AGENT}/infrastructure/llm/tools/arguments.py",
        old='extra="forbid"',
        new='extra="ignore"',
        tests=(
            "tests/unit/commerce_agent/llm/test_runner.py"
            "::test_invalid_tool_call_returns_an_error_and_changes_nothing",
        ),
        says="assert done.result.startswith(",
    ),
    Mutant(
        name="cod-stock-deducted-twice",
        breaks="a COD order's stock is deducted at dispatch and again when it is paid",
        file=f"{SERVICES}/payments/applications.py",
        old="if not order.fulfilment_status.is_dispatched:",
        new="if True:",
        tests=(f"{METHODS}::test_cod_is_shipped_unpaid_and_loses_its_stock_once",),
        says="assert sum(isinstance(each, AlreadyPaid) for each in results) == 2",
    ),
    Mutant(
        name="method-not-in-recap",
        breaks="a yes to one payment method places an order with another",
        file=f"{AGENT}/domain/entities/orders/basket.py",
        old='{"payment": self.payment_method} if self.payment_method else {}',
        new="{}",
        tests=(
            f"{METHODS}::test_the_recap_covers_the_method_and_each_method_has_its_own_reservation",
        ),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="money-counted-in-floats",
        breaks="large sums are off by some rupiah",
        file="shared/kernel/money.py",
        old="return Price.of(self.amount * quantity, self.currency)",
        new="return Price.of(int(float(self.amount) * quantity), self.currency)",
        tests=(
            "tests/unit/commerce_agent/domain/orders/test_order.py::test_the_largest_sums_are_exact",
        ),
        says="assert order.subtotal.amount == 99_998_999_999_900_001",
    ),
)
