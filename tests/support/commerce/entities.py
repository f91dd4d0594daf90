"""Orders, products and tickets for tests of the domain."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.services.sla import Sla
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.service_rules import (
    DEFAULT_SLA_TARGETS,
    BusinessHours,
)
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

AT = datetime(2026, 3, 1, tzinfo=UTC)

HOLD = timedelta(minutes=60)

TENANT = TenantId(new_id())

CUSTOMER = CustomerId(new_id())

HOME = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5, Bandung")

RULE = ShippingRule(flat_fee=12_000, service_fee=1_000)

MAJORITY = 20


def rp(amount: int) -> Money:
    return Money(amount, "IDR")


def a_tenant() -> Tenant:
    return Tenant.create(tenant_id=TENANT, slug="butik", name="Butik", wrapped_key=b"", at=AT)


def a_product(*skus: str, price: int = 25_000, currency: str = "IDR") -> Product:
    draft = ProductDraft(
        name="Kopi Susu",
        variants=[
            VariantDraft(sku=sku, name=sku, price=Money(price, currency), on_hand=10)
            for sku in skus or ("KS-1",)
        ],
    )
    return Product.create(draft, tenant_id=TENANT, currency=currency, at=AT)


def a_draft(product: Product | None = None, quantity: int = 2) -> Order:
    order = Order.start(tenant_id=TENANT, customer_id=CUSTOMER, currency="IDR", at=AT)
    product = product or a_product()
    order.add(product, product.variants[0].id, quantity, max_quantity=MAJORITY, at=AT)
    order.set_delivery(HOME)
    order.pull_events()
    return order


def confirmed() -> Order:
    order = a_draft()
    order.confirm(order.show(RULE, at=AT), number="KB-2603-0001", hold=HOLD, at=AT)
    order.pull_events()
    return order


def shown(
    price: int, method: PaymentMethod = PaymentMethod.BANK_TRANSFER, *, code: int = 0, **fields: Any
) -> Order:
    """A basket with a recap, whose total is the price and the unique code."""
    order = replace(a_draft(a_product(price=price), quantity=1), payment_method=method, **fields)
    order.set_delivery(PICK_UP)
    order.show(ShippingRule(), at=AT, terms=PriceTerms(unique_amount=code))
    return order


def placed(
    price: int,
    method: PaymentMethod = PaymentMethod.BANK_TRANSFER,
    *,
    code: int = 0,
    at: datetime = AT,
    **fields: Any,
) -> Order:
    """The same, confirmed."""
    order = shown(price, method, code=code, **fields)
    order.confirm(order.recap, number="KB-2603-0001", hold=HOLD, at=AT, placed_at=at)
    return order


def sent_cod(price: int) -> Order:
    """A parcel whose courier is to collect its price."""
    return placed(price, PaymentMethod.COD, fulfilment_status=FulfilmentStatus.SHIPPED)


def an_old_debt(amount: int, *, at: datetime = AT) -> Order:
    order = Order.start(tenant_id=TENANT, customer_id=CUSTOMER, currency="IDR", at=at)
    order.become_opening_balance(rp(amount), name="Utang lama", number="KB-2603-0002", at=at)
    return order


def group(name, choices, **flags):
    listed = tuple(OptionChoice(name=n, surcharge=Money(s, "IDR")) for n, s in choices.items())
    return OptionGroup(name=name, choices=listed, **flags)


SUGAR = group("Gula", {"Normal": 0, "Sedikit": 0, "Tanpa gula": 0})

ICE = group("Es", {"Normal": 0, "Sedikit": 0})

TOPPING = group("Topping", {"Boba": 5_000, "Cincau": 3_000}, multiple=True)

GROUPS = (SUGAR, ICE, TOPPING)

SLA = Sla(hours=BusinessHours(), targets=DEFAULT_SLA_TARGETS, reopen_within=timedelta(days=7))
"""Urgent: half an hour to the first reply, four hours to the end. High: one and eight."""
