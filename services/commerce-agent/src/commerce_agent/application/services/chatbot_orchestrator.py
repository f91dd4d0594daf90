"""Assembles the shop agent: binds its tools to services and selects the tenant's model."""

from collections.abc import Callable, Mapping
from typing import Protocol

from commerce_agent.application.agent_tools.basket import BasketTool
from commerce_agent.application.agent_tools.basket_sources import BasketSources
from commerce_agent.application.agent_tools.catalogue import CatalogueTools
from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.agent_tools.custom_tools import CALL_CUSTOM_TOOL, CustomToolExecutor
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders
from commerce_agent.application.agent_tools.customers import CustomerTools
from commerce_agent.application.agent_tools.deals.proposals import DealTools
from commerce_agent.application.agent_tools.delivery import DeliveryTools
from commerce_agent.application.agent_tools.destination import DeliveryResolver
from commerce_agent.application.agent_tools.helpdesk import HandOverTools, HelpdeskTools
from commerce_agent.application.agent_tools.knowledge import KnowledgeTools
from commerce_agent.application.agent_tools.open_lines import OpenLines
from commerce_agent.application.agent_tools.order_changes import OrderChangeTool
from commerce_agent.application.agent_tools.order_requests import OrderRequestTools
from commerce_agent.application.agent_tools.order_results import CURRENT_ORDERS, CurrentOrders
from commerce_agent.application.agent_tools.orders import OrderTools
from commerce_agent.application.agent_tools.payments import PaymentTools
from commerce_agent.application.agent_tools.products.price_list import PriceListTool
from commerce_agent.application.agent_tools.return_requests import ReturnRequestTools
from commerce_agent.application.agent_tools.sale_overview import SALE_OVERVIEW, SaleOverview
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.inbound import LocationFinder, MapLinkResolver
from commerce_agent.application.ports.turns.shop_agent import AgentOutcome, Journal, Turn
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.custom_tools import CustomToolCaller
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.follow_ups.stock_requests import StockRequestService
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.application.services.turns.silence import stay_silent
from commerce_agent.domain.services.delivery.couriers import NoShippingRate
from commerce_agent.domain.value_objects.custom_tool import CustomToolNotFound
from llm_worker.application.ports.llm_settings import (
    LLMSettingsSource,
    TenantLLMSettings,
    settings_with_model,
)


class AgentRunner(Protocol):
    """The agent loop: calls the model and executes the tools that it requests."""

    async def run(
        self, turn: Turn, journal: Journal, model_settings: TenantLLMSettings
    ) -> AgentOutcome: ...


class ChatbotOrchestrator:
    """Implements `ShopAgent`. One per process.

    ``build_runner`` is called once, with a mapping from tool names to executors.
    """

    def __init__(
        self,
        *,
        build_runner: Callable[[Mapping[str, ToolExecutor]], AgentRunner],
        setups: LLMSettingsSource,
        search: CatalogueSearch,
        products: ProductQueries,
        customers: CustomerService,
        orders: OrderService,
        order_queries: OrderQueries,
        payments: PaymentService,
        labels: LabelService,
        tickets: TicketService,
        places: LocationFinder,
        map_links: MapLinkResolver,
        conversations: ConversationService,
        knowledge: KnowledgeTools,
        stock_requests: StockRequestService,
        shipping: DeliveryService | None = None,
        tool_caller: CustomToolCaller | None = None,
    ) -> None:
        self._llm_settings = setups
        price_lists = PriceListService(orders.uow)
        self._catalogue = CatalogueTools(
            search=search, products=products, stock_requests=stock_requests, price_lists=price_lists
        )
        self._price_list = PriceListTool(search, price_lists)
        customer_orders = CustomerOrders(order_queries)
        self._customers = CustomerTools(customers, customer_orders)
        questions = knowledge.questions
        destinations = DeliveryResolver(customers, places, map_links)
        self._shipping = (
            DeliveryTools(shipping, customer_orders, products, questions, price_lists, destinations)
            if shipping
            else None
        )
        self._requests = OrderRequestTools(orders.uow, customer_orders, products, destinations)
        self._returns = ReturnRequestTools(orders.uow, customer_orders, products)
        self._orders = OrderTools(
            orders=orders,
            customer_orders=customer_orders,
            products=products,
            destinations=destinations,
            shipping=self._shipping,
        )
        self._payments = PaymentTools(payments, customer_orders, self._orders.show_recap)
        self._deals = DealTools(DealService(orders.uow), customer_orders, products)
        self._sources = BasketSources(orders, customer_orders)
        self._open_lines = OpenLines(orders, search)
        self._current_orders = CurrentOrders(customer_orders.orders)
        self._overview = SaleOverview(
            customer_orders,
            products,
            price_lists,
            orders.uow,
            knowledge.search,
            search,
        )
        self._helpdesk = HelpdeskTools(labels=labels, tickets=tickets)
        self._hand_over = HandOverTools(conversations)
        self._custom = CustomToolExecutor(tool_caller) if tool_caller else _no_custom_tools
        self._knowledge = knowledge
        self.executors = self._register_tool_executors()
        self._runner = build_runner(self.executors)

    async def run(self, turn: Turn, journal: Journal) -> AgentOutcome:
        """Answer a turn with the tenant's model or, as for jobs, one of its fallbacks.

        Raises:
            AgentUnavailable: no model can answer now, or the tenant's model is misconfigured.
            DatabaseUnavailable: the database is unreachable.
            Fenced: the worker has lost the conversation's lease.
        """
        llm = await settings_with_model(self._llm_settings, turn.tenant_id, turn.llm_config_name)
        return await self._runner.run(turn, journal, llm)

    def _register_tool_executors(self) -> Mapping[str, ToolExecutor]:
        """Map each tool name to its executor. Register new tools here."""
        return {
            SALE_OVERVIEW: self._overview,
            CURRENT_ORDERS: self._current_orders,
            CALL_CUSTOM_TOOL: self._custom,
            "search_products": self._catalogue.search_products,
            "send_price_list": self._price_list.price_list,
            "get_product_details": self._catalogue.get_product_details,
            "notify_when_back": self._catalogue.notify_when_back,
            "send_product_image": self._catalogue.send_product_image,
            "search_knowledge": self._knowledge.search_knowledge,
            "ask_staff": self._knowledge.ask_staff,
            "propose_deal": self._deals.propose_deal,
            "quote_shipping": self._shipping.quote_shipping if self._shipping else _no_rates,
            "label_conversation": self._helpdesk.label_conversation,
            "get_available_labels": self._helpdesk.get_available_labels,
            "remove_label": self._helpdesk.remove_label,
            "create_ticket": self._helpdesk.create_ticket,
            "get_ticket_status": self._helpdesk.get_ticket_status,
            "update_basket": BasketTool(self._orders, self._sources, self._open_lines),
            "confirm_order": self._orders.confirm_order,
            "cancel_order": self._orders.cancel_order,
            "change_order": OrderChangeTool(self._orders, self._sources, self._requests),
            "request_return": self._returns.request_return,
            "get_order_status": self._orders.get_order_status,
            "get_customer_orders": self._orders.get_customer_orders,
            "initiate_payment": self._payments.initiate_payment,
            "check_payment_status": self._payments.check_payment_status,
            "get_customer_profile": self._customers.get_customer_profile,
            "update_customer_profile": self._customers.update_customer_profile,
            "stop_messages": self._customers.stop_messages,
            "hand_over_to_human": self._hand_over.hand_over_to_human,
            "stay_silent": stay_silent,
        }


async def _no_rates(*_: object, **__: object) -> None:
    raise NoShippingRate


async def _no_custom_tools(*_: object, **__: object) -> None:
    raise CustomToolNotFound
