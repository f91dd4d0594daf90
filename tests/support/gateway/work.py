"""A shop in which a test causes each kind of open work, through the services that cause it."""

import re
from datetime import timedelta
from functools import partial
from uuid import UUID

from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.order_service import preview_order
from commerce_agent.application.services.payments import escalations
from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.application.services.shipments import problems
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.entities.shipment import Shipment, ShipmentProblem
from commerce_agent.domain.services.delivery.couriers import CollectionMethod, RateProvider
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.app import a_key
from tests.support.gateway.orders import OrdersApi
from tests.support.gateway.packing import PackingShop
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.surplus import surplus_gets_a_ticket


class Unheard:
    async def conversation_changed(self, tenant_id, conversation_id):
        pass


def lines_of(home):
    """Return the count of each of Home's lines, by its title."""
    line = r'<li id="task-.*?class="row-link"[^>]*>([^<]+)<.*?class="badge \w+">(\d+)<'
    return {title: int(count) for title, count in re.findall(line, home, re.DOTALL)}


class WorkShop(PackingShop):
    """Each method makes a new customer wait for staff."""

    def __init__(self, api, shop, db, database):
        super().__init__(api.must)
        self.shop = shop
        self.db = db
        self.uow = partial(SqlUnitOfWork, database)
        self.questions = QuestionService(self.uow, Unheard())
        self.people = ConversationService(self.uow, Unheard())

    @classmethod
    async def of(cls, http, shop, db, database):
        return await cls(OrdersApi(http, shop, await a_key(db, shop)), shop, db, database).open()

    async def chat(self, order=None):
        customer = order["customer_id"] if order else await self.customer()
        address = f"62{new_id().int % 10**10}@c.us"
        place = (self.db, self.shop.id, self.shop.channel_id)
        return await rows.a_conversation(*place, UUID(customer), address=address)

    async def customer(self):
        return (await self.must("POST", "/customers", {"name": "Budi"}))["id"]

    async def hand_over(self):
        chat = await self.chat()
        await self.people.hand_over(self.shop.id, chat.id, reason="complaint", summary="")
        return chat

    async def model_outage(self):
        chat = await self.chat()
        await rows.an_inbound(self.db, chat)
        async with self.uow(self.shop.id) as uow:
            (await uow.conversations.get(chat.id)).delay(cause="timeout", at=await uow.now())
            await uow.commit()
        return chat

    async def question(self, text="bakso bisa nego ga", chat=None):
        chat = chat or await self.chat()
        await self.questions.ask(self.shop.id, chat.id, text)
        return chat

    async def deal(self):
        basket = await self.must("POST", "/orders", {"customer_id": await self.customer()})
        await self.must(
            "POST", f"/orders/{basket['id']}/items", self._items["GAMIS-M"] | {"quantity": 1}
        )
        chat = await self.chat(basket)
        await DealService(self.uow).propose(self.shop.id, UUID(basket["id"]), DealTerms(percent=10))
        return chat

    async def agreed_order(self):
        basket = await self.must("POST", "/orders", {"customer_id": await self.customer()})
        chat = await self.chat(basket)
        then = await self.db.fetchval("SELECT platform_now() - interval '11 minutes'")
        await self.db.execute("UPDATE orders SET created_at = $2 WHERE id = $1", basket["id"], then)
        await self.db.execute(
            "UPDATE conversations SET agreed_at = $2 WHERE id = $1", chat.id, then
        )
        return chat

    async def approval(self):
        basket = await self.must("POST", "/orders", {"customer_id": await self.customer()})
        item = self._items["GAMIS-M"] | {"quantity": 1}
        await self.must("POST", f"/orders/{basket['id']}/items", item)
        chat = await self.chat(basket)
        async with self.uow(self.shop.id) as uow:
            order = await uow.orders.get(UUID(basket["id"]))
            order.set_delivery(PICK_UP)
            order.set_payment_method(PaymentMethod.CASH)
            recap = (await preview_order(uow, order)).recap
            order.record_recap_reply(new_id(), recap)
            order.request_approval(recap, at=await uow.now(), note="", scheduled_for=None)
            await uow.commit()
        return order, chat

    async def payment_question(self, order=None):
        order = order or await self.placed()
        async with self.uow(self.shop.id) as uow:
            placed = await uow.orders.get(UUID(order["id"]))
            placed.open_payment_question(at=await uow.now())
            await uow.commit()
        return order

    async def propose(self, chat, content, quoted_ids=()):
        async with self.uow(self.shop.id) as uow:
            proposal = Proposal.create(
                tenant_id=self.shop.id,
                conversation_id=chat.id,
                content=content,
                quoted_ids=quoted_ids,
                at=await uow.now(),
            )
            uow.proposals.add(proposal)
            await uow.commit()
        return proposal.id

    def sale(self, quantity=2, price=None, **fields):
        ids = {name: UUID(value) for name, value in self._items["GAMIS-M"].items()}
        line = ProposedLine(name="Gamis M", quantity=quantity, agreed_price=price, **ids)
        fields = {"delivery": PICK_UP, "agreed_at": utc_now() - timedelta(hours=2)} | fields
        return ProposedOrder(lines=(line,), **fields)

    async def proposed_order(self, chat=None, *, quoted_ids=(), **fields):
        return await self.propose(chat or await self.chat(), self.sale(**fields), quoted_ids)

    async def ticket(self):
        chat = await self.chat()
        await TicketService(self.uow).open_in_chat(
            self.shop.id, chat.id, subject="Transfer dua kali", description=""
        )
        return chat

    async def proof(self, order=None):
        customer = (order or await self.placed())["customer_id"]
        assert await send_proof(self.uow, self.shop.id, UUID(customer), claimed=True)

    async def transfer(self, **changes):
        """Place an order without a unique code, and add a credit of its amount."""
        order = await self.placed(("GAMIS-L", 3))
        line = {"id": order["id"], "account_number": ACCOUNT["number"], "amount": order["total"]}
        line |= {"booked_at": utc_now().isoformat()} | changes
        return order, (await self.must("POST", "/bank-lines", {"lines": [line]}))["lines"][0]

    async def proof_on_no_order(self):
        customer = UUID(await self.customer())
        await send_proof(self.uow, self.shop.id, customer, claimed=True, amount=45_000)

    async def proof_of_paid_order(self):
        order = await self.paid()
        await self.must("POST", f"/orders/{order['id']}/ship", {})
        await self.proof(order)

    async def proof_of_cancelled_order(self):
        order = await self.placed()
        await self.must("POST", f"/orders/{order['id']}/cancel", {})
        await self.proof(order)

    async def proof_of_expired_order(self):
        order = await self.placed()
        async with self.uow(self.shop.id) as uow:
            placed = await uow.orders.get(UUID(order["id"]))
            placed.expire(at=placed.expires_at)
            await uow.stock.release(placed)
            await uow.commit()
        await self.proof(order)

    async def change_request(self, **request):
        order = await self.placed()
        wanted = CorrectionRequest(**request or {"recipient_name": "Dewi"})
        await CorrectionRequests(self.uow).request_correction(
            self.shop.id, UUID(order["id"]), wanted
        )

    async def cancel_request(self):
        await self.change_request(cancels=True)

    async def return_request(self):
        order = await self.paid()
        await self.must("POST", f"/orders/{order['id']}/ship", {})
        line = UUID(order["lines"][0]["id"])
        item = ReturnItem(line_id=line, quantity=1, reason=ReturnReason("too_small"))
        return await ReturnService(self.uow).request(
            self.shop.id, UUID(order["id"]), [item], actor="customer"
        )

    async def returned_parcel(self):
        requested = await self.return_request()
        for step in ("approve", "receive"):
            await self.must("POST", f"/returns/{requested.id}/{step}", {})

    async def overpayment(self):
        order = await self.placed()
        money = order["total"] | {"amount": 500_000}
        receipt = {"method": "cash", "amount": money, "allow_overpayment": True}
        with surplus_gets_a_ticket():
            await self.must("POST", f"/orders/{order['id']}/record-payment", receipt)
        await self.must("POST", f"/orders/{order['id']}/ship", {})

    async def cancelled_with_deposit(self):
        order = await self.paid(amount=30_000)
        await self.must("POST", f"/orders/{order['id']}/cancel", {})

    async def failed_booking(self):
        order = await self.paid()
        async with self.uow(self.shop.id) as uow:
            now = await uow.now()
            shipment = Shipment(
                id=new_id(),
                tenant_id=self.shop.id,
                order_id=UUID(order["id"]),
                provider=RateProvider.BITESHIP,
                courier="jne",
                service="reg",
                collection=CollectionMethod.PICK_UP,
                grams=500,
                units=1,
                cod_amount=0,
                actor="Ani",
                created_at=now,
                requested_at=now,
            )
            paid = await uow.orders.get(shipment.order_id)
            await problems.report(uow, paid, shipment, ShipmentProblem.NOT_BOOKED, "No balance")
            await uow.commit()

    async def late_payout(self):
        order = await self.placed(method="cod")
        for step in ("ship", "deliver"):
            await self.must("POST", f"/orders/{order['id']}/{step}", {})
        await self.db.execute(
            "UPDATE orders SET collected_at = now() - interval '10 days 1 hour' WHERE id = $1",
            order["id"],
        )
        return order

    async def no_way_to_pay(self):
        order = await self.placed()
        chat = await self.chat(order)
        async with self.uow(self.shop.id) as uow:
            conversation = await uow.conversations.get(chat.id)
            placed = await uow.orders.get(UUID(order["id"]))
            await escalations.escalate_no_way_to_pay(uow, placed, conversation)
            await uow.commit()

    async def no_payment_account(self, order=None):
        order = order or await self.placed()
        chat = await self.db.fetchval(
            "SELECT id FROM conversations WHERE customer_id = $1", order["customer_id"]
        )
        chat = chat or (await self.chat(order)).id
        async with self.uow(self.shop.id) as uow:
            placed = await uow.orders.get(UUID(order["id"]))
            await escalations.escalate_missing_account(uow, placed, chat)
            await uow.commit()
        return order

    async def unconfirmed_payment(self):
        order = await self.paid()
        await self.must("POST", f"/orders/{order['id']}/ship", {})
        payment_id = await self.db.fetchval(
            "SELECT id FROM payments WHERE order_id = $1", order["id"]
        )
        async with self.uow(self.shop.id) as uow:
            paid = await uow.orders.get(UUID(order["id"]))
            payment = await uow.payments.get(payment_id)
            await escalations.escalate_to_staff(uow, paid, payment, PaymentIssue.UNCONFIRMED)
            await uow.commit()
