"""The routers of the authenticated ``/v1/crm`` routes."""

from gateway.interface.controllers.crm import (
    broadcast_controller,
    custom_tool_controller,
    customer_controller,
    follow_up_controller,
    import_controller,
    knowledge_controller,
    label_controller,
    order_controller,
    product_controller,
    quick_reply_controller,
    restore_controller,
    return_controller,
    storefront_controller,
    tenant_controller,
    voucher_controller,
    webhook_endpoint_controller,
)
from gateway.interface.controllers.crm.catalogue import price_list_controller, stock_controller
from gateway.interface.controllers.crm.channels import (
    channel_controller,
    whatsapp_template_controller,
)
from gateway.interface.controllers.crm.conversations import (
    assistant_controller,
    conversation_controller,
    inbox_controller,
    participant_controller,
    personal_chat_controller,
    proposal_controller,
    retention_controller,
)
from gateway.interface.controllers.crm.delivery import rates_controller, rules_controller
from gateway.interface.controllers.crm.jobs import breaker_controller, dead_letter_controller
from gateway.interface.controllers.crm.orders import (
    approval_controller,
    correction_controller,
    notification_controller,
)
from gateway.interface.controllers.crm.payments import (
    account_controller,
    bank_feed_controller,
    bank_line_controller,
    collection_controller,
    courier_payout_controller,
    debt_controller,
    deposit_controller,
    manual_payment_controller,
    method_controller,
    payment_controller,
    statement_controller,
)
from gateway.interface.controllers.crm.pricing import (
    adjustment_controller,
    cost_rates_controller,
    tax_controller,
)
from gateway.interface.controllers.crm.reports import (
    activity_controller,
    bank_comparison_controller,
    cash_book_controller,
    expense_controller,
    money_account_controller,
    report_controller,
    summary_controller,
)
from gateway.interface.controllers.crm.setup import (
    ai_test_controller,
    reply_check_controller,
    setup_controller,
)
from gateway.interface.controllers.crm.shipments import (
    booking_controller,
    packing_controller,
    tracking_controller,
)
from gateway.interface.controllers.crm.team import (
    alert_controller,
    api_key_controller,
    audit_log_controller,
    member_controller,
    team_controller,
)
from gateway.interface.controllers.crm.tickets import board_controller, ticket_controller

CRM_ROUTERS = tuple(
    controller.router
    for controller in (
        tenant_controller,
        channel_controller,
        setup_controller,
        import_controller,  # before the routes that would match "export" as an id
        product_controller,
        stock_controller,
        order_controller,
        correction_controller,
        adjustment_controller,
        approval_controller,
        tracking_controller,
        return_controller,
        packing_controller,  # before the route that would match "ready" as an id
        voucher_controller,
        price_list_controller,
        tax_controller,
        cost_rates_controller,
        storefront_controller,
        restore_controller,
        rules_controller,
        rates_controller,
        payment_controller,
        manual_payment_controller,
        method_controller,
        bank_line_controller,
        statement_controller,
        bank_feed_controller,
        collection_controller,
        deposit_controller,
        debt_controller,
        notification_controller,
        whatsapp_template_controller,
        report_controller,
        summary_controller,
        cash_book_controller,
        expense_controller,
        activity_controller,
        money_account_controller,
        courier_payout_controller,
        bank_comparison_controller,
        customer_controller,
        conversation_controller,
        inbox_controller,
        assistant_controller,
        participant_controller,
        follow_up_controller,
        proposal_controller,
        personal_chat_controller,
        retention_controller,
        label_controller,
        quick_reply_controller,
        knowledge_controller,
        broadcast_controller,
        ticket_controller,
        board_controller,
        booking_controller,  # after the routes that it would match as an id
        account_controller,
        member_controller,
        team_controller,
        alert_controller,
        reply_check_controller,
        ai_test_controller,
        api_key_controller,
        audit_log_controller,
        dead_letter_controller,
        breaker_controller,
        webhook_endpoint_controller,
        custom_tool_controller,
    )
)
