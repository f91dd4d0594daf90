"""Customer management, by staff and by customers themselves in the chat."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypedDict, Unpack

from commerce_agent.application.ports.turns.shop_agent import (
    Effect,
    EffectKey,
    result_step_for,
)
from commerce_agent.application.services.customers import erasure
from commerce_agent.application.services.customers.addresses import apply_edited_phone
from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.customers.private_contacts import require_no_open_order
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.customer import (
    Customer,
    MergeWithTestCustomer,
    PrivateNumberFixed,
    SameCustomer,
    require_real_customer,
)
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.events.payment_events import PaymentEvent
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.customers.contact import ConsentSource, StopScope
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json


class Profile(TypedDict, total=False):
    name: str | None
    phone: str | None
    address: str | None
    language: str | None
    note: str | None


@dataclass(frozen=True, slots=True)
class CustomerService:
    """Creates, updates, merges and erases customers."""

    uow: UnitOfWorkFactory
    now: Clock

    async def create(self, tenant_id: TenantId, **profile: Unpack[Profile]) -> Customer:
        """Create a customer.

        Raises:
            BadPhone, BadText, UnknownLanguage: a field is invalid.
        """
        customer = Customer.create(tenant_id=tenant_id, at=self.now(), **profile)
        async with self.uow(tenant_id) as uow:
            uow.customers.add(customer)
            await uow.commit()
        return customer

    async def get(self, tenant_id: TenantId, customer_id: CustomerId) -> Customer:
        """Raises `CustomerNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.customers.get(customer_id)

    async def update(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        opted_out: bool | None = None,
        blocked: bool | None = None,
        expected_version: int | None = None,
        **profile: Unpack[Profile],
    ) -> Customer:
        """Update a customer. ``None`` leaves a field unchanged; an empty string clears it.

        The customer's chats move to a new ``phone``.

        Raises:
            CustomerNotFound, VersionConflict, BadPhone, PhoneTaken, PhoneRequired, BadText,
                UnknownLanguage: nothing is changed.
        """
        require_real_customer(customer_id)
        async with self.uow(tenant_id) as uow:
            customer = await uow.customers.get(customer_id)
            expect_version(customer.version, expected_version)
            at = self.now()
            changed = customer.change_profile(at=at, **profile)
            if changed:
                customer.mark_entered()
            if "phone" in changed:
                if customer.is_private:
                    raise PrivateNumberFixed
                await apply_edited_phone(uow, customer)
            if opted_out is not None:
                customer.opt_out(at=at) if opted_out else customer.opt_in(at=at)
            if blocked is not None:
                customer.block(at=at) if blocked else customer.unblock(at=at)
            await uow.commit()
        return customer

    async def set_marketing_consent(
        self, tenant_id: TenantId, customer_id: CustomerId, *, given: bool
    ) -> Customer:
        """Record that the customer gave or withdrew marketing consent outside the chat.

        Raises:
            CustomerNotFound: there is no such customer.
            RecipientOptedOut: consent is given for a customer who has opted out.
        """
        require_real_customer(customer_id)
        async with self.uow(tenant_id) as uow:
            customer = await uow.customers.get(customer_id)
            if given:
                customer.give_marketing_consent(ConsentSource.STAFF, at=await uow.now())
            else:
                customer.withdraw_marketing_consent(at=await uow.now())
            await uow.commit()
        return customer

    async def stop_messages(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        scope: StopScope,
        *,
        effect: Effect[Customer],
    ) -> None:
        """Apply a request to stop that the model recognised in the chat.

        Raises:
            EffectAlreadyApplied: this tool call has been committed before.
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            customer = await uow.customers.get(customer_id)
            customer.stop_messages(scope, at=await uow.now())
            await uow.commit(effect.to_result(customer))

    async def merge(
        self, tenant_id: TenantId, customer_id: CustomerId, other_id: CustomerId
    ) -> Customer:
        """Merge the other customer into the first.

        The first takes over the other's addresses, conversations, orders and tickets, and the
        profile fields that it lacks. Both notes remain. Of two open baskets, the older remains.

        Raises:
            CustomerNotFound: there is no such customer.
            SameCustomer: both ids are the same.
            MergeWithTestCustomer: only one of them is a test customer.
            ContactHasOpenOrder: a customer with an open order would become private.
        """
        if customer_id == other_id:
            raise SameCustomer
        require_real_customer(customer_id, other_id)
        async with self.uow(tenant_id) as uow:
            target = await uow.customers.get(customer_id)
            source = await uow.customers.get(other_id)
            is_test = uow.conversations.is_test_customer
            if await is_test(target.id) != await is_test(source.id):
                raise MergeWithTestCustomer
            if target.is_private != source.is_private:
                await require_no_open_order(uow, source if target.is_private else target)
            await merge_customers(uow, target, source)
            await uow.commit()
        return target

    async def forget(self, tenant_id: TenantId, customer_id: CustomerId) -> None:
        """Erase a customer with all content of their conversations, including staff messages.

        Finished orders remain for accounting, without name, number and address. A later message
        from the same number creates a new customer, unless the contact is private.

        Raises:
            CustomerNotFound: there is no such customer.
            CustomerBusy: an order is not finished, the shop holds their money, or a message to
                them is being sent.
        """
        require_real_customer(customer_id)
        async with self.uow(tenant_id) as uow:
            await erasure.forget(uow, await uow.customers.get(customer_id))
            await uow.commit()

    async def update_profile(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        name: str | None = None,
        language: str | None = None,
        address: str | None = None,
        note: str | None = None,
        effect: EffectKey | None = None,
    ) -> str:
        """Save the profile details that the customer gave in the chat.

        Returns:
            The tool's result, ``{"updated": [names of fields]}``.
            A repeated effect returns the stored result.

        Raises:
            CustomerNotFound, BadText, UnknownLanguage: nothing is changed.
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            customer = await uow.customers.get(customer_id)
            fields = customer.change_profile(
                name=name, language=language, address=address, note=note, at=self.now()
            )
            result = encode_json({"updated": fields}).decode()
            await uow.commit(result_step_for(effect, result))
        return result


async def recount_orders(uow: UnitOfWork, events: Sequence[OrderEvent | PaymentEvent]) -> None:
    """Recalculate the order count and spending of the customers of these events' orders."""
    orders = [await uow.orders.get(each.order_id) for each in events]
    # The walk-in customer is no VIP, and counting would read all counter sales after each one.
    await uow.customers.count_orders({order.customer_id for order in orders} - {WALK_IN})
