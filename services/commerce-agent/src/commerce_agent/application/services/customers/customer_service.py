"""What a shop knows of its customers, told by staff or by the customers themselves."""

from dataclasses import dataclass

import orjson

from commerce_agent.application.ports.shop_agent import EffectKey, ToolResultStep
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.customer import Customer, SameCustomer
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class CustomerService:
    """Customers of one tenant at a time."""

    uow: UnitOfWorkFactory
    now: Clock

    async def create(
        self,
        tenant_id: TenantId,
        *,
        name: str | None = None,
        phone: str | None = None,
        address: str | None = None,
        language: str | None = None,
        note: str | None = None,
    ) -> Customer:
        """Add a customer by hand.

        Raises:
            BadPhone, BadText, UnknownLanguage: a field cannot be kept.
        """
        customer = Customer.create(
            tenant_id=tenant_id,
            name=name,
            phone=phone,
            address=address,
            language=language,
            note=note,
            at=self.now(),
        )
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
        name: str | None = None,
        phone: str | None = None,
        address: str | None = None,
        language: str | None = None,
        note: str | None = None,
        opted_out: bool | None = None,
        blocked: bool | None = None,
        expected_version: int | None = None,
    ) -> Customer:
        """Change what is given; ``None`` leaves a field as it is, an empty text clears it.

        Raises:
            CustomerNotFound, VersionConflict, BadPhone, BadText, UnknownLanguage: as they say.
        """
        async with self.uow(tenant_id) as uow:
            customer = await uow.customers.get(customer_id)
            expect_version(customer.version, expected_version)
            at = self.now()
            customer.change_profile(
                name=name, phone=phone, address=address, language=language, note=note, at=at
            )
            if opted_out is not None:
                customer.opt_out(at=at) if opted_out else customer.opt_in(at=at)
            if blocked is not None:
                customer.block(at=at) if blocked else customer.unblock(at=at)
            await uow.commit()
        return customer

    async def merge(
        self, tenant_id: TenantId, customer_id: CustomerId, other_id: CustomerId
    ) -> Customer:
        """Make two customers one: the first stays, with the other's addresses, conversations,
        orders and tickets, and with what only the other one had told.

        Of two open baskets the older one stays.

        Raises:
            CustomerNotFound: there is no such customer.
            SameCustomer: they are one already.
        """
        if customer_id == other_id:
            raise SameCustomer
        async with self.uow(tenant_id) as uow:
            kept = await uow.customers.get(customer_id)
            await uow.merge_customers(kept, await uow.customers.get(other_id))
            await uow.commit()
        return kept

    async def forget(self, tenant_id: TenantId, customer_id: CustomerId) -> None:
        """Delete a customer with all that was said and sent in their conversations, also by staff.

        Finished orders stay for the books, of a customer without name, number and address. Whoever
        writes from the same number afterwards is somebody new.

        Raises:
            CustomerNotFound: there is no such customer.
            CustomerBusy: an order is not finished, or a message is on its way to them.
        """
        async with self.uow(tenant_id) as uow:
            await uow.forget_customer(await uow.customers.get(customer_id))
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
        """Keep what the customer said of themselves in the chat.

        Returns:
            The tool's result, ``{"updated": [names of fields]}``; for an effect that has happened
            before, what it returned then.

        Raises:
            CustomerNotFound, BadText, UnknownLanguage: as they say.
            Fenced: the effect's worker has lost the conversation.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            customer = await uow.customers.get(customer_id)
            fields = customer.change_profile(
                name=name, language=language, address=address, note=note, at=self.now()
            )
            result = orjson.dumps({"updated": fields}).decode()
            done = None if effect is None else ToolResultStep(request=effect.request, result=result)
            await uow.commit(done)
        return result
