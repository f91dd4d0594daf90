"""The routers of the authenticated ``/v1/crm`` routes."""

from gateway.interface.controllers.crm import (
    api_key_controller,
    channel_controller,
    conversation_controller,
    customer_controller,
    dead_letter_controller,
    inbox_controller,
    knowledge_controller,
    label_controller,
    manual_payment_controller,
    member_controller,
    notice_controller,
    order_controller,
    participant_controller,
    payment_account_controller,
    payment_controller,
    product_controller,
    quick_reply_controller,
    report_controller,
    sheet_controller,
    team_controller,
    tenant_controller,
    ticket_board_controller,
    ticket_controller,
    webhook_endpoint_controller,
)

CRM_ROUTERS = tuple(
    controller.router
    for controller in (
        tenant_controller,
        channel_controller,
        sheet_controller,  # before the routes that would match "export" as an id
        product_controller,
        order_controller,
        payment_controller,
        manual_payment_controller,
        notice_controller,
        report_controller,
        customer_controller,
        conversation_controller,
        inbox_controller,
        participant_controller,
        label_controller,
        quick_reply_controller,
        knowledge_controller,
        ticket_controller,
        ticket_board_controller,
        payment_account_controller,
        member_controller,
        team_controller,
        api_key_controller,
        dead_letter_controller,
        webhook_endpoint_controller,
    )
)
