"""The gateway's container, and how a controller gets a service from it."""

from dataclasses import MISSING, fields, is_dataclass
from types import SimpleNamespace

import httpx2
import pytest
from fastapi import FastAPI

from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.orders.order_service import OrderService
from gateway.application.services.webhooks import WebhookAccess
from gateway.crm import dependencies
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Caller
from gateway.wiring import container


def test_no_service_has_a_default_that_would_hide_its_absence_from_mypy():
    groups = [each for each in vars(container).values() if is_dataclass(each)]
    optional = [
        f"{group.__name__}.{field.name}"
        for group in groups
        if group.__module__ == container.__name__
        for field in fields(group)
        if (field.default, field.default_factory) != (MISSING, MISSING)
    ]
    assert container.Container in groups
    assert optional == []


def test_the_container_declares_no_field_outside_its_areas():
    assert not vars(container.Container).get("__annotations__")


@pytest.mark.parametrize(("kind", "count"), [(int, 0), (WebhookAccess, 2)])
def test_a_type_must_belong_to_exactly_one_service(kind, count):
    with pytest.raises(TypeError, match=f"has {count} services"):
        Service[kind]


async def _services_of_a_request(overrides):
    api = FastAPI()
    api.dependency_overrides = overrides

    @api.get("/")
    async def read(orders: Service[OrderService], labels: Service[LabelService]):
        return [orders, labels]

    class Agent(Caller):
        viewer = "Sari"

    state = {
        "caller": object.__new__(Agent),
        "container": SimpleNamespace(
            orders="orders",
            helpdesk_for=lambda viewer: SimpleNamespace(labels=f"labels of {viewer}"),
        ),
    }

    async def app(scope, receive, send):
        await api(scope | {"state": state}, receive, send)

    async with httpx2.AsyncClient(transport=httpx2.ASGITransport(app)) as client:
        return (await client.get("http://gateway/")).json()


async def test_helpdesk_services_are_those_of_the_caller():
    assert await _services_of_a_request({}) == ["orders", "labels of Sari"]


async def test_overriding_a_getter_of_the_guide_replaces_the_service():
    overrides = {dependencies.get_order_service: lambda: "other orders"}
    assert await _services_of_a_request(overrides) == ["other orders", "labels of Sari"]
