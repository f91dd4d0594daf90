"""Approving or declining an order that waits because it has no prepayment."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.credit import credit_check
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)


@router.post("/approve")
async def approve_order(
    view: CurrentView,
    order_id: OrderId,
    version: Annotated[int, Form()],
    approvals: Service[OrderApprovalService],
) -> Response:
    await approvals.approve(
        view.tenant_id,
        order_id,
        actor=view.caller.name,
        expected_version=version,
        check=credit_check(view.caller),
    )
    return done(_("Order accepted. The customer gets the confirmation."))


@router.post("/decline")
async def decline_order(
    view: CurrentView,
    order_id: OrderId,
    version: Annotated[int, Form()],
    approvals: Service[OrderApprovalService],
) -> Response:
    actor = view.caller.name
    await approvals.decline(view.tenant_id, order_id, actor=actor, expected_version=version)
    return done(_("Order declined. The customer is told."))
