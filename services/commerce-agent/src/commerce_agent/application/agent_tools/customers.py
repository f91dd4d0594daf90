"""Agent tools that read and update the customer's profile and consent."""

from dataclasses import dataclass

from commerce_agent.application.agent_tools.addresses.text import checked_address
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.intents.keywords import stop_confirmation_text
from commerce_agent.domain.services.intents.stop_request import parse_stop_request
from commerce_agent.domain.value_objects.customers.contact import StopScope
from commerce_agent.domain.value_objects.replies import Block, TurnFacts


@dataclass(frozen=True, slots=True)
class CustomerTools:
    """Executors of the profile tools. They reach only the conversation's own customer."""

    customers: CustomerService
    orders: CustomerOrders | None = None

    async def get_customer_profile(self, context: AgentContext) -> ToolOutcome:
        customer = await self.customers.get(context.tenant_id, context.customer_id)
        profile = {
            "name": customer.name,
            "language": customer.language,
            "address": customer.address,
            "note": customer.note,
        }
        known = TurnFacts(customer=(customer.address,) if customer.address else ())
        return ToolOutcome(result=as_result(profile), known=known)

    async def update_customer_profile(
        self,
        context: AgentContext,
        *,
        name: str | None = None,
        language: str | None = None,
        address: str | None = None,
        note: str | None = None,
    ) -> ToolOutcome:
        """Save the details that the customer gave about themselves.

        Raises:
            BadText, UnknownLanguage, UnsafeFreeText, AddressFragment: nothing was changed.
            Fenced: the worker has lost the conversation's lease.
        """
        old = address and (await self.customers.get(context.tenant_id, context.customer_id)).address
        placed = await self.orders.placed(context) if address and self.orders else ()
        stored = [each.delivery.address for each in placed if each.delivery]
        result = await self.customers.update_profile(
            context.tenant_id,
            context.customer_id,
            name=validate_free_text(context, name) if name else name,
            language=language,
            address=address and checked_address(context, address, old or "", stored),
            note=note,
            effect=context.effect(),
        )
        return ToolOutcome(result=result, committed=True)

    async def stop_messages(self, context: AgentContext, *, scope: str) -> None:
        """Withdraw the customer's consent and confirm it in a block. No tool can give consent.

        Raises:
            Fenced: the worker has lost the conversation's lease.
        """

        def outcome(customer: Customer) -> ToolOutcome:
            stopped = StopScope.ALL if customer.opted_out else StopScope.MARKETING
            recognised = (parse_stop_request(each.words) for each in context.customer_messages)
            if any(each and each.scope is stopped for each in recognised):  # confirmed on arrival
                return ToolOutcome(result=as_result({"stopped": stopped, "customer_knows": True}))
            text = stop_confirmation_text(context.language, opted_out=customer.opted_out)
            block = Block(name="stopped", text=text)
            result = {"stopped": stopped, "block": block.mark}
            return ToolOutcome(result=as_result(result), blocks=(block,))

        await self.customers.stop_messages(
            context.tenant_id, context.customer_id, StopScope(scope), effect=context.change(outcome)
        )
