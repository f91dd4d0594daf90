"""The agent looks up the customer's tickets and may then name their numbers."""

from typing import Any, cast

from commerce_agent.application.agent_tools.helpdesk import HelpdeskTools
from commerce_agent.application.ports.turns.shop_agent import Draft
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from tests.support.commerce.agent_shop import AgentShop, a_turn
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


class Tickets:
    async def status_for_chat(self, *who: object) -> str:
        return '{"tickets":[{"ticket":12,"subject":"Paket rusak","status":"open"}]}'


async def test_a_customer_hears_of_their_ticket() -> None:
    helpdesk_tools = HelpdeskTools(labels=cast(Any, None), tickets=cast(Any, Tickets()))
    shop = AgentShop(
        ScriptedModel(
            asks(("get_ticket_status", {})),
            says("Laporan #12 sedang ditangani, Kak."),
        ),
        turn=a_turn(state=ConversationState.SUPPORT),
        replaced={"get_ticket_status": helpdesk_tools.get_ticket_status},
    )
    outcome = await shop.run(shop.journal("laporan saya gimana?"))
    assert isinstance(outcome, Draft)
    assert outcome.text == "Laporan #12 sedang ditangani, Kak."
