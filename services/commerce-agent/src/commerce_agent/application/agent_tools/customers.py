"""Agent tools that read and update the customer's profile."""

from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.value_objects.facts import TurnFacts


@dataclass(frozen=True, slots=True)
class CustomerTools:
    """Executors of the profile tools. They reach only the conversation's own customer."""

    customers: CustomerService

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
            BadText, UnknownLanguage, UnsafeFreeText: nothing was changed.
            Fenced: the worker has lost the conversation's lease.
        """
        result = await self.customers.update_profile(
            context.tenant_id,
            context.customer_id,
            name=validate_free_text(context, name) if name else name,
            language=language,
            address=validate_free_text(context, address) if address else address,
            note=note,
            effect=context.effect(),
        )
        return ToolOutcome(result=result, committed=True)
