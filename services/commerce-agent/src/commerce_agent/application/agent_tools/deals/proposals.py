"""The agent tool that passes on the terms which staff or a text promised. It sets none."""

import re
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders, NoOrder
from commerce_agent.application.agent_tools.deals.data import WAITS_ON_ORDER
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.deals import waiting_line
from commerce_agent.domain.services.customer_texts.orders import basket_text
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from commerce_agent.domain.value_objects.deposits import MAX_DUE_DAYS, DepositRule
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.deals import NO_DEAL, BadDeal, DealStatus, DealTerms
from commerce_agent.domain.value_objects.replies import Block
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Conflict
from shared.kernel.money import Money

DEAL_BLOCK: Final = "deal"
"""The name of the block that tells the customer that staff are confirming the price."""
_NO_BASKET: Final = (
    "A deal needs a basket. Add the items first or, for a placed unpaid order, call change_order."
    " The price of a paid order is for staff: hand the chat over."
)
_NO_RECAP: Final = "No recap until staff decide. Ask for any delivery details that are missing."
_NAMED_BY_STAFF: Final = "Staff named this price themselves, so do not say that you ask them."
_SHOW_RECAP: Final = "Show the recap."
_ALREADY_AGREED: Final = "The order already has these terms."
_MIN_QUOTED_WORDS: Final = 2


class NoStaffDeal(Conflict):
    code = "no_staff_deal"
    message = (
        "Staff have written nothing in this chat, and the customer's word is no deal. If a text of"
        " the shop promises it, copy its words into source. Otherwise the price holds; if they"
        " insist, ask staff a question."
    )


class DealDecided(Conflict):
    code = "deal_decided"
    message = "Staff have decided this basket's price since they last wrote. It holds."


@dataclass(frozen=True, slots=True)
class DealTools:
    deals: DealService
    customer_orders: CustomerOrders
    products: ProductQueries

    async def propose_deal(
        self,
        context: AgentContext,
        *,
        discount: int | None = None,
        percent: int | None = None,
        goods_total: int | None = None,
        shipping_fee: int | None = None,
        source: str | None = None,
        pay_on: str | None = None,
        deposit: int | None = None,
        deposit_percent: int | None = None,
        rest_on_delivery: bool | None = None,
    ) -> ToolOutcome | None:
        """Ask staff to approve a deal, in major units. A discount of 0 withdraws a waiting one.

        ``source`` quotes the shop's text that promises it. Staff get that whole text.

        Raises `NoStaffDeal`, `DealDecided`, `NoOrder`, `BadDeal`, `BadDeposit`.
        """
        terms = deal_terms(context, discount, percent, goods_total, shipping_fee)
        terms = replace(
            terms,
            pay_on=_day_to_pay(context, pay_on) if pay_on else None,
            deposit=_deposit_rule(context, deposit, deposit_percent),
            rest_on_delivery=bool(rest_on_delivery),
        )
        basket = await self._target(context, terms)

        if terms == NO_DEAL:
            if discount != 0 or basket.waiting_deal is None:
                raise BadDeal
            effect = context.change(partial(_without_wait, context))
            await self.deals.withdraw(context.tenant_id, basket.id, effect)
            return None
        if basket.waiting_deal is None and basket.is_priced_as(terms, at=context.now):
            note = f"The basket already has this price. {_SHOW_RECAP}"
            return _result(context, basket, note if basket.is_open else _ALREADY_AGREED)

        text = await self._find_text(context, basket, source or "")
        _require_ground(context, basket, text)
        effect = context.change(partial(waiting_for_staff, context))
        await self.deals.propose(context.tenant_id, basket.id, terms, source=text, effect=effect)
        return None

    async def _target(self, context: AgentContext, terms: DealTerms) -> Order:
        """Return the basket or, for terms of payment, the latest unpaid order. Raises `NoOrder`."""
        placed = () if terms.sets_price else (OrderStatus.CONFIRMED,)
        try:
            return await self.customer_orders.find(context, None, OrderStatus.DRAFT, *placed)
        except NoOrder as error:
            raise NoOrder(_NO_BASKET) from error

    async def _find_text(self, context: AgentContext, basket: Order, quote: str) -> str | None:
        """Return the shop's text that has the words of a quote, in their order."""
        words = _words(quote)
        if len(words.split()) < _MIN_QUOTED_WORDS:
            return None

        ids = {*context.handles.product_ids, *(line.product_id for line in basket.lines)}
        products = await self.products.get_many(context.tenant_id, sorted(ids))
        codes = context.background.private_codes
        texts = (
            *context.background.corrections,
            *context.shop_texts,
            *(text for lookup in context.background.lookups for text in lookup.known.knowledge),
            *(f"{product.name}\n{hide_codes(product.description, codes)}" for product in products),
        )
        return next((text for text in texts if f" {words} " in f" {_words(text)} "), None)


def _words(text: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", text.casefold()))


def waiting_for_staff(context: AgentContext, basket: Order) -> ToolOutcome:
    """Build the result that takes the place of a recap while the basket's deal waits.

    Its block goes only with the shop's first message after the proposal.
    """
    deal = basket.deal
    assert deal is not None
    if not basket.is_open:
        told = Block(name=DEAL_BLOCK, text=waiting_line(context.language, deal.terms))
        outcome = _result(context, basket, WAITS_ON_ORDER, block=told.mark)
        return replace(outcome, blocks=(told,), kind=CallOutcome.ASKED_STAFF)
    is_named = deal.source is None and any(each.answers_ai for each in context.history)
    line = waiting_line(context.language, deal.terms, is_named=is_named)
    is_told = any(
        each.by in ("ai", "staff") and each.at > deal.proposed_at for each in context.history
    )
    if is_told:
        outcome = _result(context, basket, f"{_NO_RECAP} The customer knows; do not repeat it.")
        text = f"{basket_text(basket, context.language)}\n\n{line}"
        optional = Block(name=order_results.BASKET_BLOCK, text=text, is_owed=False)
        return replace(outcome, blocks=(optional,), kind=CallOutcome.ASKED_STAFF)
    told = Block(name=DEAL_BLOCK, text=line)
    note = f"{_NO_RECAP} {_NAMED_BY_STAFF}" if is_named else _NO_RECAP
    outcome = _result(context, basket, note, block=told.mark)
    no_recap = Block(name=order_results.BASKET_BLOCK, text="")
    return replace(outcome, blocks=(no_recap, told), kind=CallOutcome.ASKED_STAFF)


def _without_wait(context: AgentContext, basket: Order) -> ToolOutcome:
    outcome = _result(context, basket, _SHOW_RECAP if basket.is_open else "Its terms hold.")
    return replace(outcome, blocks=(Block(name=DEAL_BLOCK, text=""),))


def _result(context: AgentContext, basket: Order, note: str, **more: str) -> ToolOutcome:
    """Build a result with the basket's data and facts, and without its block."""
    describe = order_results.basket if basket.is_open else order_results.one_order
    outcome = describe(context, basket)
    data = {"order": order_results.order_data(context, basket), "note": note, **more}
    return replace(outcome, result=as_result(data), blocks=())


def _require_ground(context: AgentContext, basket: Order, source: str | None) -> None:
    """Raise unless a text or a staff message may back a deal. A refusal holds until staff write."""
    written = [each.at for each in context.history if each.by == "staff"]
    if not (written or source):
        raise NoStaffDeal
    deal = basket.deal
    if deal is None or deal.status not in (DealStatus.DECLINED, DealStatus.REPLACED):
        return
    if deal.decided_at is not None and all(at < deal.decided_at for at in written):
        raise DealDecided


def _deposit_rule(
    context: AgentContext, amount: int | None, percent: int | None
) -> DepositRule | None:
    """Read a deposit in major units. An amount wins over its percentage. Raises `BadDeposit`."""
    if money := to_money(context, amount or None):
        return DepositRule(amount=money.amount)
    return DepositRule(percent=percent) if percent else None


def _day_to_pay(context: AgentContext, text: str) -> date:
    """Raises `BadDeal`."""
    today = context.now.astimezone(ZoneInfo(context.timezone)).date()
    with suppress(ValueError):
        day = datetime.fromisoformat(text).date()
        if 0 <= (day - today).days <= MAX_DUE_DAYS:
            return day
    raise BadDeal("pay_on must be a date as YYYY-MM-DD, from today to a year from now.")


def deal_terms(
    context: AgentContext,
    discount: int | None,
    percent: int | None,
    goods_total: int | None,
    shipping_fee: int | None,
) -> DealTerms:
    """Read a model's amounts, in major units. Raises `BadDeal`."""
    # Models send a zero for an argument that they mean to leave out.
    return DealTerms(
        discount=to_money(context, discount or None),
        percent=percent or None,
        goods_total=to_money(context, goods_total or None),
        shipping_fee=to_money(context, shipping_fee),
    )


def to_money(context: AgentContext, major_units: int | None) -> Money | None:
    if major_units is None:
        return None
    return Money(major_units * 10 ** minor_digits(context.currency), context.currency)
