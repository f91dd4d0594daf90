"""The agent tool that passes a request for a return to staff, with the chat's photos."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Final

from commerce_agent.application.agent_tools.acknowledgements import acknowledged, withdrawn
from commerce_agent.application.agent_tools.basket_lines import (
    WantedReturn,
    find_line,
    find_variant,
    lines_of,
)
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import (
    CustomerOrders,
    customer_may,
)
from commerce_agent.application.agent_tools.prices import difference
from commerce_agent.application.agent_tools.products.quantities import (
    in_own_unit,
    unit_data,
)
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.pricing.returns import price_lines
from commerce_agent.application.services.returns.lines import ReturnItem, request_lines
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import MAX_PHOTOS, NotReturnable, Return
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.services.customer_texts import order_requests as texts
from commerce_agent.domain.services.customer_texts.returns import return_text
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.orders.stages import Action
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, Block
from shared.kernel.errors import Invalid

_PHOTO_WINDOW: Final = timedelta(days=1)
_RETURN_NOTE: Final = (
    "Say what the shop's policy has them do. If it says nothing: keep the goods until staff decide,"
    " and send a photo of a visible fault if there is none."
)


class NothingToReturn(Invalid):
    code = "nothing_to_return"
    message = "Give items for a new request. Without items, it takes an open return and a photo."


@contextmanager
def _left_in_units(order: Order) -> Iterator[None]:
    """Give the quantity that can still be returned in whole units."""
    try:
        yield
    except NotReturnable as error:
        units = (line.unit for line in order.lines if line.sku == error.data.get("sku"))
        if unit := next(units, None):
            error.data |= {"left": unit.to_number(error.data["left"]), **unit_data(unit)}
        raise


def _has_sent(context: AgentContext, items: Sequence[WantedReturn], order: Order) -> bool:
    may_return = customer_may(context, order, Action.REQUEST_RETURN)
    return may_return and all(lines_of(context, order, e.product) for e in items)


@dataclass(frozen=True, slots=True)
class ReturnRequestTools:
    """Executor of the request to return an order's items."""

    uow: UnitOfWorkFactory
    customer_orders: CustomerOrders
    products: ProductQueries

    async def request_return(
        self,
        context: AgentContext,
        *,
        order: str | None = None,
        items: Sequence[WantedReturn] = (),
        withdraw: bool = False,
    ) -> None:
        """Request a return with the chat's recent photos. Without items, add them to an open one.

        Raises `NoOrder`, `UnknownOrder`, `OrderUnclear`, `NothingToReturn`, and as
        `ReturnService.request`.
        """
        async with self.uow(context.tenant_id) as uow:
            returns = await uow.returns.of_customer(context.customer_id)
            recent = await uow.messages.recent_from_customer(context.conversation_id, _PHOTO_WINDOW)
            proofs = await uow.payment_proofs.of_messages([each.id for each in recent])
        if withdraw:
            await self._withdraw_return(context, order, items, returns)
            return
        used = {photo for each in returns for photo in each.photo_ids}
        # while money is due, a photo of goods is filed as a proof too if no model could look at it
        used |= {
            each.id for each in proofs if each.read_amount or each.status is ProofStatus.APPROVED
        }
        used |= {each.id for each in context.background.unmatched_proofs if each.read_amount}
        photos = [
            each.id
            for each in recent
            if each.content_type == "image"
            and "problem" not in each.content.get("file", {})
            and each.id not in used
        ][-MAX_PHOTOS:]
        if not items:
            await self._add_photos(context, order, returns, photos)
            return
        target = await self.customer_orders.find_fitting(
            context, order, partial(_has_sent, context, items)
        )
        wanted = [await self._returned(context, target, each) for each in items]
        async with self.uow(context.tenant_id) as uow:
            with _left_in_units(target):
                lines = await request_lines(uow, target, wanted, ())
            amounts, _ = await price_lines(uow, target, lines, 0, CUSTOMER)
        prices = difference(context, amounts.price - amounts.credit)

        def acknowledge(saved: Return) -> ToolOutcome:
            is_revised = any(each.id == saved.id for each in returns)
            text = texts.return_requested_text(
                saved, target, context.language, is_revised=is_revised
            )
            name = f"return {saved.id.hex[-4:]}"
            data = {"if_approved": prices, "photos": len(saved.photo_ids), "next": _RETURN_NOTE}
            return acknowledged(context, target, name, text, **data)

        with _left_in_units(target):
            await ReturnService(self.uow).request(
                context.tenant_id,
                target.id,
                wanted,
                actor=CUSTOMER,
                photo_ids=photos,
                customer_id=context.customer_id,
                effect=context.change(acknowledge),
            )

    async def _withdraw_return(
        self,
        context: AgentContext,
        number: str | None,
        items: Sequence[WantedReturn],
        returns: Sequence[Return],
    ) -> None:
        """Withdraw the order's only open return, or the one for exactly these items."""
        own = [each for each in returns if each.status.is_open]
        order = await self.customer_orders.find_fitting(
            context, number, lambda o: o.id in {e.order_id for e in own}
        )
        lines = {find_line(context, order, each.product, each.line).id for each in items}
        found = [e for e in own if e.order_id == order.id and lines in (set(), set(e.units))]
        if len(found) != 1:
            raise NothingToReturn("Nothing was withdrawn. Give all items of one open return.")

        def confirm(saved: Return) -> ToolOutcome:
            text = return_text(saved, order, context.language)
            return withdrawn(f"return {saved.id.hex[-4:]}", text)

        await ReturnService(self.uow).cancel(
            context.tenant_id, found[0].id, actor=CUSTOMER, effect=context.change(confirm)
        )

    async def _add_photos(
        self,
        context: AgentContext,
        number: str | None,
        returns: Sequence[Return],
        photos: Sequence[MessageId],
    ) -> None:
        with_space = (e for e in returns if e.status.is_open and len(e.photo_ids) < MAX_PHOTOS)
        latest = {e.order_id: e.id for e in sorted(with_space, key=lambda e: e.created_at)}
        if not (latest and photos):
            raise NothingToReturn
        target = await self.customer_orders.find_fitting(
            context, number, lambda each: each.id in latest
        )
        if target.id not in latest:
            raise NothingToReturn
        block = Block(name="photo", text=texts.photo_added_text(target, context.language))
        outcome = ToolOutcome(
            result=as_result({"block": block.mark}), facts=(STAFF_NOTIFIED,), blocks=(block,)
        )
        await ReturnService(self.uow).add_photos(
            context.tenant_id, latest[target.id], photos, effect=context.change(lambda _: outcome)
        )

    async def _returned(
        self, context: AgentContext, order: Order, item: WantedReturn
    ) -> ReturnItem:
        code = item.replace_with
        wanted = await find_variant(context, self.products, code) if code else (None, None)
        line = find_line(context, order, item.product, item.line)
        quantity = in_own_unit(item.quantity, item.unit, line.unit, line.name)
        return ReturnItem(
            line_id=line.id,
            quantity=line.unit.to_steps(quantity),
            reason=item.reason,
            note=item.note,
            wanted_product_id=wanted[0],
            wanted_variant_id=wanted[1],
        )
