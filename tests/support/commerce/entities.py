"""Orders, products and tickets for tests of the domain."""

from datetime import UTC, datetime, timedelta

from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.services.sla import Sla
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import CustomerId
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

MOST = 20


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
    order.add(product, product.variants[0].id, quantity, most=MOST, at=AT)
    order.set_delivery(HOME)
    order.pull_events()
    return order


def confirmed() -> Order:
    order = a_draft()
    order.confirm(order.show(RULE, at=AT), number="KB-2603-0001", hold=HOLD, at=AT)
    order.pull_events()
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
