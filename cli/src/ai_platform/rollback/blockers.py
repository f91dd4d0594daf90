"""The stored data with which an older release cannot run.

Each migration is named here, by a blocker or as safe. A new value in a JSON or text column needs a
migration too, even an empty one, because a rollback knows a release only by its revision.
"""

from dataclasses import dataclass
from importlib.resources import files
from typing import Any, Final

from sqlalchemy import (
    Column,
    ColumnElement,
    Date,
    Table,
    Text,
    and_,
    cast,
    exists,
    func,
    literal,
    literal_column,
    or_,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, JSONPATH

from commerce_agent.domain.entities.proposals.content import (
    FURTHER_KINDS,
)
from commerce_agent.domain.services.delivery.regions import official_regions
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.infrastructure.persistence.bank_lines.tables import bank_lines
from commerce_agent.infrastructure.persistence.broadcasts.tables import broadcasts
from commerce_agent.infrastructure.persistence.conversations.pause_causes import has_pause_cause
from commerce_agent.infrastructure.persistence.expenses.tables import supplier_entries
from commerce_agent.infrastructure.persistence.orders.tables import (
    order_lines,
    orders,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.payments.tables import (
    ledger_entries,
    payments,
    unmatched_proofs,
)
from commerce_agent.infrastructure.persistence.price_lists import list_prices
from commerce_agent.infrastructure.persistence.proposals.tables import proposals
from commerce_agent.infrastructure.persistence.returns.tables import returns
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    customers,
    products,
    variants,
)
from commerce_agent.infrastructure.persistence.tenants.members import memberships
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from llm_worker.infrastructure.persistence.tables import llm_caps
from shared.channels.notifications import NOTIFICATION_CHECK_TASK
from shared.health.restores import HAS_OPEN_REVIEW_SQL
from shared.persistence.tables import (
    bank_feeds,
    channels,
    installation,
    jobs,
    model_health,
    queue_messages,
    tenants,
)
from shared.standby.gate import InstallationState

OLDEST_TESTED: Final = "0109"
"""The revision of release 0.3.0. Those of 0.4.0 to 0.8.0 are 0133, 0154, 0181, 0194 and 0209."""
SAFE_REVISIONS: Final = frozenset(
    """0112 0115 0118 0119 0120 0122 0123 0125 0126 0127 0128 0129 0130 0131 0132 0133
    0134 0135 0137 0139 0140 0141 0142 0143 0146 0148 0150 0151 0152 0153 0154
    0155 0156 0157 0159 0160 0161 0164 0168 0169 0171
    0173 0174 0176 0177 0178 0179 0181 0182 0183 0184
    0185 0186 0187 0188 0189 0191 0192 0193 0194 0195 0197 0198 0201 0204
    0206 0207 0209 0210 0212 0213 0214 0215 0216 0217 0218 0219
    0220 0221 0222""".split()  # noqa: SIM905
)
"""An older release ignores and keeps what these add."""
_IS_CAPPED: Final = (
    exists()
    .where(
        llm_caps.c.cost_nanos_per_month.is_not(None),
        func.coalesce(llm_caps.c.tenant_id, tenants.c.id) == tenants.c.id,
    )
    .correlate(tenants)
)


@dataclass(frozen=True)
class Blocker:
    """Rows that releases before ``revision`` would lose, misread or restrict less."""

    revision: str
    name: str
    effect: str
    where: ColumnElement[bool]
    """A condition on one table, which may be joined with ``tenants``."""
    remedy: str = "This cannot be undone."


def _has(column: Column[Any], path: str) -> ColumnElement[bool]:
    return func.jsonb_path_exists(column, cast(path, JSONPATH))


def _has_decimals(table: Table, *names: str) -> ColumnElement[bool]:
    return or_(*(table.c[f"exact_{name}"].is_not(None) for name in names))


def _has_misread_region() -> ColumnElement[bool]:
    """Match rules that were saved with an official name which 0.3.0 takes for another place."""
    codes = set(files(__package__).joinpath("misread_regions.txt").read_text().split())
    names = [each.label for each in official_regions().values() if each.code in codes]
    rules = tenants.c.delivery
    path = cast("$.**.area.*[*]", JSONPATH)
    places = func.jsonb_path_query_array(rules, path, type_=JSONB)
    return and_(_has(rules, "$.official_names"), places.has_any(literal(names, ARRAY(Text))))


_DECIMALS: Final = r"""strict $.** ? (@.type() == "object").keyvalue() ? (
    @.key like_regex "^(amount|price|unit_price|saving|count|(min_)?quantity|restocked|[0-9a-f-]+)$"
    && (@.value.type() == "number" && @.value.floor() != @.value
        || @.value like_regex "^-?[0-9]+[.][0-9]*[1-9]"))"""
"""A price or a quantity with decimals, by its name or under an id. Pydantic stores it as text."""
_CHANGE_PRICE: Final = "Choose prices that the variants' first steps divide."
_SPLITS_PAYMENT: Final = "$.terms ? (exists(@.deposit) || @.rest_on_delivery == true)"
_OPTION_COUNT: Final = "$.**.options[*].count"
_TODAY: Final = cast(func.timezone(tenants.c.timezone, func.platform_now()), Date)
_HAS_DEMO_MODEL: Final[ColumnElement[bool]] = literal_column(
    """(SELECT l.provider = 'offline' FROM llm_configs l
        WHERE l.name = tenants.llm_config_name AND l.active
          AND coalesce(l.tenant_id, tenants.id) = tenants.id
        ORDER BY l.tenant_id NULLS LAST, l.version DESC LIMIT 1)"""
)

BLOCKERS: Final = (
    Blocker("0110", "Replacement orders with a discount for each line", "refund other amounts",
            _has(orders.c.terms, "$.kept_discounts[1]")
            & _has(orders.c.charges, '$[*] ? (@.kind == "discount")')),
    Blocker("0110", "Approved exchanges", "change the agreed price",
            returns.c.status.in_(("approved", "received"))
            & _has(returns.c.lines, "$[*] ? (exists(@.priced_by)).wanted.variant_id"),
            "Complete or cancel them."),
    Blocker("0110", "Delivery rules with certain official names", "take them for other places",
            _has_misread_region(), "Remove the places, and enter them again after the rollback."),
    Blocker("0111", "Waiting requests to cancel an order", "let staff send the order",
            _has(orders.c.requested, "$ ? (!exists(@.status)).request.cancels"),
            "Approve or decline them."),
    Blocker("0111", "Deposits only for goods made to order", "ask a deposit for all goods",
            _has(tenants.c.payment_settings, "$.deposit_options ? (@.made_to_order_only == true)"),
            "Switch that off in the deposit settings."),
    Blocker("0113", "Orders whose collection fee the shop has borne", "fail to read them",
            _has(orders.c.write_offs, '$[*] ? (@.kind == "fee_borne")')),
    Blocker("0113", "Payments with a refund that staff paid", "lose or misread the refund's record",
            _has(payments.c.payouts, "$[*]")),
    Blocker("0114", "Returns that lower an order's debt", "fail to read them",
            _has(returns.c.amounts, "$.deducted")),
    Blocker("0114", "Orders with a return's credit", "take the credit for a refund",
            _has(orders.c.refunds, "$.done[*].is_credit")),
    Blocker("0114", "Returns that were closed after their parcel arrived", "accept the goods again",
            (returns.c.status == "cancelled") & returns.c.received_at.is_not(None)),
    Blocker("0116", "Order lines at a sale price", "fail to read their orders",
            order_lines.c.price_kind == "sale"),
    Blocker("0116", "Variants on sale", "charge the regular price",
            variants.c.sale_last_day >= _TODAY, "End the sales."),
    Blocker("0117", "Custom order lines", "fail to read their orders",
            order_lines.c.custom_id.is_not(None)),
    Blocker("0117", "Orders that were sold with a custom line", "fail to report them",
            _has(orders.c.earlier_bills, "$[*].lines[*] ? (@.variant_id == null)")),
    Blocker("0121", "Standing instructions for the AI", "ignore and then erase them",
            _has(tenants.c.profile, "$.instructions[*]"), "Copy them elsewhere and remove them."),
    Blocker("0124", "Members with a preset", "give them all rights of an agent",
            memberships.c.active & memberships.c.preset.is_not(None),
            "Deactivate them, or remove their presets."),
    Blocker("0136", "Payment proofs that are on no order", "ask these customers to pay again",
            unmatched_proofs.c.dismissed_at.is_(None), "Put them on an order, or ignore them."),
    Blocker("0138", "Deals that wait for approval", "send the recap without the deal",
            _has(orders.c.deal, '$ ? (@.status == "waiting")') & (orders.c.status == "draft"),
            "Approve or decline them."),
    Blocker("0138", "Chats that are marked for a deal", "fail to read them",
            func.array_position(conversations.c.attention, "deal_waiting").is_not(None),
            "Decide their deals."),
    Blocker("0144", "Shops on a replaced server or a rehearsal", "send beside the live server",
            exists().where(installation.c.state != InstallationState.LIVE),
            "Run ai-platform go-live, if this is to be the live server."),
    Blocker("0145", "Restores that are not yet reviewed", "ask customers to pay again",
            literal_column(HAS_OPEN_REVIEW_SQL), "End the review."),
    Blocker("0145", "Broadcasts that wait for a restore's review", "fail to read them",
            broadcasts.c.wait_reason == "restore_review", "End the review, or pause them."),
    Blocker("0147", "Refunds and exchanges before a courier paid", "miscount their money",
            ledger_entries.c.account == "advanced"),
    Blocker("0149", "Bank lines that are linked to the books",
            "not erase their payers' names, nor free them when a payment is reversed",
            bank_lines.c.is_explained.is_(True), "Undo them, which reverses what they booked."),
    Blocker("0158", "Numbers on which the AI does not answer everyone", "answer every chat",
            (channels.c.ai_mode != "answer") | channels.c.awaits_private_contacts,
            "Pause the AI, finish choosing private contacts, and set their AI mode to answer."),
    Blocker("0158", "Numbers that the demo model may not answer", "let it answer",
            channels.c.ai_mode.is_not(None) & ~channels.c.allows_demo_model
            & (channels.c.kind != "simulator") & _HAS_DEMO_MODEL,
            "Connect a real model, or allow the demo model."),
    Blocker("0158", "Contacts whom the AI does not always answer", "store and answer their chats",
            customers.c.ai_mode != "answer",
            "Remove their AI mode, and block those who must get no reply."),
    Blocker("0158", "Chats that an AI mode has paused", "never return them to the AI",
            has_pause_cause(PauseCause.ASSISTED) & conversations.c.ai_returns_at.is_(None),
            "Save their number's AI mode as answer, and let the workers run for a minute."),
    Blocker("0211", "Public pages that show the full address", "fail to read the shop",
            _has(tenants.c.storefront, "$.shows_address"), "Let them show only the city."),
    Blocker("0162", "Limits for orders without prepayment", "place larger orders unasked",
            _has(tenants.c.payment_settings, "$.deposit_options.approval_above"),
            "Remove the amount under Payment methods."),
    Blocker("0162", "Orders that wait for approval", "leave these customers without an answer",
            (orders.c.status == "draft") & orders.c.approval_requested_at.is_not(None),
            "Accept or decline them."),
    Blocker("0162", "Baskets with an agreed day to pay", "ask for the money at once",
            (orders.c.status == "draft") & (_has(orders.c.adjustments, "$.credit")
            | _has(orders.c.deal, '$ ? (@.status == "waiting").terms.pay_on')),
            "Place or cancel them."),
    Blocker("0163", "Silent orders in progress", "send their customers messages",
            orders.c.is_silent & orders.c.status.in_(IN_PROGRESS_STATUSES),
            "Complete or cancel them, or switch their messages on."),
    Blocker("0163", "Orders in progress at agreed prices", "correct them at the catalogue's prices",
            _has(orders.c.terms, "$.sheets[*].agreed") & orders.c.status.in_(IN_PROGRESS_STATUSES),
            "Complete or cancel them."),
    Blocker("0165", "Option groups with an exact number", "accept any number of choices",
            _has(products.c.option_groups, "$[*].exactly"), "Clear their number to choose."),
    Blocker("0165", "Order lines with a counted option", "fail to read their orders",
            _has(order_lines.c.options, "$[*].count")),
    Blocker("0165", "Orders with a counted option in a request or a bill", "count it once",
            _has(orders.c.requested, _OPTION_COUNT) | _has(orders.c.terms, _OPTION_COUNT)),
    Blocker("0165", "Proposals with a counted option", "charge it once",
            _has(proposals.c.content, _OPTION_COUNT) & (proposals.c.status == "open"),
            "Accept or dismiss them."),
    Blocker("0165", "Variants that are sold in fractions", "sell a step as a whole piece",
            variants.c.steps_per_unit > 1, "Delete them, unless they have been ordered."),
    Blocker("0166", "Goods that are sold out today", "sell them",
            variants.c.sold_out_until > func.platform_now(),
            "Wait until the shop's midnight, or make them available again."),
    Blocker("0167", "Variants that are packs", "show them as sold out",
            variants.c.pack_sku.is_not(None), "End the packs, and count their stock."),
    Blocker("0167", "Order lines of a pack", "move the wrong variant's stock",
            order_lines.c.pack_sku.is_not(None)),
    Blocker("0167", "Exchanges for a pack", "fail to read them",
            _has(returns.c.lines, "$[*].wanted.pack")),
    Blocker("0167", "Stock movements between variants", "fail to show the history",
            stock_movements.c.kind == "repacked"),
    Blocker("0170", "Bank feeds with an unreadable line", "fail to read their state",
            bank_feeds.c.problem == "feed_unreadable_line", "Disconnect Moota."),
    Blocker("0172", "Opening balances of customers", "count them as sales",
            orders.c.is_opening_balance.is_(True)),
    Blocker("0175", "Order notices that wait for their check", "send them unchecked",
            queue_messages.c.kind == NOTIFICATION_CHECK_TASK, "Let the workers run for a minute."),
    Blocker("0180", "Unfinished jobs with agent_config_name or fallback_on_error", "ignore both",
            (jobs.c.agent_config_name.is_not(None) | jobs.c.fallback_on_error)
            & jobs.c.finished_at.is_(None), "Let them finish, or cancel them."),
    Blocker("0190", "Variants whose price is not whole for one step", "charge another price",
            _has_decimals(variants, "price")
            | _has_decimals(variants, "sale_price") & (variants.c.sale_last_day >= _TODAY)
            | _has(variants.c.quantity_prices, _DECIMALS), _CHANGE_PRICE),
    Blocker("0190", "Reseller prices that are not whole for one step", "charge another price",
            _has_decimals(list_prices, "price"), _CHANGE_PRICE),
    Blocker("0190", "Packs that hold a part of a step", "take another quantity from the stock",
            _has_decimals(variants, "pack_count"), "Change what they hold."),
    Blocker("0190", "Stock movements by a part of a step", "miscount the stock",
            _has_decimals(stock_movements, "on_hand", "reserved")),
    Blocker("0190", "Options that are charged by their count", "charge them by weight or length",
            _has(products.c.option_groups, "$[*].by_count"), "Charge them per unit."),
    Blocker("0190", "Order lines that are not in whole steps", "give them another amount",
            order_lines.c.amount.is_not(None) | _has_decimals(order_lines, "saving", "pack_count")),
    Blocker("0190", "Orders with a part of a step in their terms or history", "misread them",
            _has(orders.c.terms, _DECIMALS) | _has(orders.c.refunds, _DECIMALS)
            | _has(orders.c.requested, _DECIMALS)
            | _has(orders.c.earlier_bills, "$[*].lines[*] ? (@.amount != null)")),
    Blocker("0190", "Returns that are not in whole steps", "fail to read them",
            _has(returns.c.lines, _DECIMALS) | _has(returns.c.terms, _DECIMALS)),
    Blocker("0190", "Proposals that are not in whole steps", "fail to read them",
            _has(proposals.c.content, _DECIMALS)),
    Blocker("0196", "Tickets about money that may be counted twice", "fail to show them",
            _has(tickets.c.system_text, '$ ? (@.code == "counted_twice")'),
            "Change their subjects, unless they are closed."),
    Blocker("0199", "Orders on which a step was undone", "miscount them in the reports",
            orders.c.undo_count > 0),
    Blocker("0200", "Entries of debts to suppliers", "neither show nor pay those debts",
            ~supplier_entries.c.is_void),
    Blocker("0200", "Proposed expenses, refunds and days to pay", "fail to read them",
            proposals.c.kind.in_(FURTHER_KINDS)),
    Blocker("0202", "Unfinished jobs with messages or options", "run them with only their prompt",
            jobs.c.options.is_not(None) & jobs.c.finished_at.is_(None),
            "Let them finish, or cancel them."),
    Blocker("0203", "Zones or distances with their own free delivery", "fail to read the shop",
            _has(tenants.c.delivery, "$.zones[*].free_from")
            | _has(tenants.c.selling, "$.shipping.tiers[*][2]"),
            "Remove those amounts."),
    Blocker("0205", "Waiting deals with a deposit or on a placed order", "lose their terms",
            _has(orders.c.deal, '$ ? (@.status == "waiting")')
            & ((orders.c.status == "confirmed") | _has(orders.c.deal, _SPLITS_PAYMENT)),
            "Approve or decline them."),
    Blocker("0205", "Unpaid orders with the deposit of a deal", "forget when the rest is paid",
            _has(orders.c.adjustments, "$.deposit_deal")
            & orders.c.status.in_(("draft", "confirmed")), "Complete or cancel them."),
    Blocker("0208", "Shops with a cap on the platform's models", "let them spend without limit",
            _IS_CAPPED, "Remove the caps with ai-platform shops cap."),
    Blocker("0208", "Models that have reached a cap", "fail to read their state",
            model_health.c.fault == "cap_reached",
            "Remove the caps, and let the workers run for a minute."),
)  # fmt: skip
