"""The list of the gateway's routers."""

from fastapi import FastAPI

from gateway.interface.console import (
    cash_book,
    customers,
    expenses,
    guide,
    home,
    imports,
    inbox,
    installable,
    price_lists,
    reports,
    restore,
    search,
    shell,
    stock,
    vouchers,
)
from gateway.interface.console import jobs as console_jobs
from gateway.interface.console import knowledge as console_knowledge
from gateway.interface.console import stream as console_stream
from gateway.interface.console.activity import routes as activity
from gateway.interface.console.audit_log import page as audit_log_page
from gateway.interface.console.broadcasts import consent, editor
from gateway.interface.console.broadcasts import pages as broadcast_pages
from gateway.interface.console.catalogue import (
    bulk,
    grid,
    options,
    products,
    read_lists,
    sales,
    units,
)
from gateway.interface.console.delivery import orders as order_shipping
from gateway.interface.console.delivery import settings as delivery_settings
from gateway.interface.console.delivery import shipping as shipping_settings
from gateway.interface.console.follow_ups import chat as chat_follow_ups
from gateway.interface.console.follow_ups import settings as follow_up_settings
from gateway.interface.console.money import accounts as money_accounts
from gateway.interface.console.money import (
    bank,
    bank_lines,
    courier_payouts,
    private_lines,
    statements,
    suppliers,
)
from gateway.interface.console.orders import cod_refund, refund_items
from gateway.interface.console.orders import routers as order_routers
from gateway.interface.console.pricing import order_adjustments, rates, tax
from gateway.interface.console.proposals import batch, further, personal_chats, unread_files
from gateway.interface.console.proposals import routes as proposal_routes
from gateway.interface.console.proposals import targets as proposal_targets
from gateway.interface.console.returns import routers as return_routers
from gateway.interface.console.settings import (
    alerts,
    api_keys,
    labels,
    notifications,
    quick_replies,
    storefront,
    team,
    tools,
    webhooks,
)
from gateway.interface.console.setup.routers import SETUP_ROUTERS
from gateway.interface.console.shipments import booking, packing, tracking_numbers
from gateway.interface.console.shipments import labels as shipping_labels
from gateway.interface.console.sign_in import (
    login,
    password,
    password_links,
    recovery_key,
    two_factor,
)
from gateway.interface.console.tickets import boards, templates, ticket
from gateway.interface.console.tickets import pages as tickets
from gateway.interface.console.whatsapp_templates import composer as template_composer
from gateway.interface.console.whatsapp_templates import settings as template_settings
from gateway.interface.controllers import (
    agent_config_controller,
    chat_completion_controller,
    health_controller,
    job_controller,
    job_retry_controller,
    llm_budget_controller,
    llm_config_controller,
    llm_preset_controller,
    media_controller,
    page_controller,
    prompt_template_controller,
    session_controller,
    stream_controller,
    two_factor_controller,
    wa_controller,
    webhook_delivery_controller,
)
from gateway.interface.controllers.crm.payments import bank_feed_controller
from gateway.interface.controllers.crm.shipments import booking_controller
from gateway.interface.controllers.whatsapp_cloud import setup as cloud_setup
from gateway.interface.mcp.endpoint import mcp_route
from gateway.interface.routes.crm_routes import CRM_ROUTERS
from gateway.interface.sandbox import page as sandbox_page
from gateway.interface.simulator import api, events, owner, page
from gateway.interface.storefront import pages as storefront_pages


def include_routes(app: FastAPI) -> None:
    """Add all routes except the incoming webhooks, which bypass FastAPI.

    Routes are matched in order, so the busiest come first. They are added directly because
    ``include_router`` would rebuild each one during the first request, only to add a prefix or
    dependencies that this application does not use.
    """
    for router in (
        job_retry_controller.router,  # before /v1/jobs/{job_id}
        job_controller.router,
        chat_completion_controller.router,
        *CRM_ROUTERS,
        stream_controller.router,
        wa_controller.router,
        cloud_setup.router,
        booking_controller.webhook,
        bank_feed_controller.webhook,
        webhook_delivery_controller.router,
        llm_config_controller.router,
        llm_preset_controller.router,
        prompt_template_controller.router,
        agent_config_controller.router,
        llm_budget_controller.router,
        session_controller.own,
        session_controller.router,
        two_factor_controller.router,
        media_controller.router,
        storefront_pages.router,
        page_controller.router,
        health_controller.router,
        login.router,
        password.router,
        two_factor.router,
        two_factor.confirmation,
        recovery_key.router,
        restore.router,
        audit_log_page.router,
        password_links.router,
        installable.router,
        team.router,
        alerts.router,
        notifications.router,
        follow_up_settings.router,
        template_settings.router,
        template_composer.router,
        labels.router,
        quick_replies.router,
        api_keys.router,
        webhooks.router,
        tools.router,
        shell.router,
        guide.router,
        search.router,
        console_knowledge.router,
        *SETUP_ROUTERS,
        home.router,
        reports.router,
        cash_book.router,
        activity.router,
        expenses.router,
        suppliers.router,
        money_accounts.router,
        statements.router,
        courier_payouts.router,
        bank.router,
        bank_lines.router,
        private_lines.router,
        stock.router,
        imports.products_router,  # before the routes that would match "import" as an id
        imports.customers_router,
        read_lists.router,
        bulk.router,
        sales.router,
        grid.router,
        units.router,
        products.router,
        options.router,
        customers.router,
        consent.router,
        editor.router,  # before the route that would match "new" as an id
        broadcast_pages.router,
        console_stream.router,
        inbox.router,
        chat_follow_ups.router,
        tickets.router,
        *order_routers,
        packing.router,
        booking.router,
        shipping_labels.router,
        tracking_numbers.router,
        order_adjustments.router,
        refund_items.router,
        cod_refund.router,
        *return_routers,
        vouchers.router,
        proposal_routes.router,
        proposal_targets.router,
        batch.router,
        further.router,
        personal_chats.router,
        unread_files.router,
        price_lists.router,
        tax.router,
        rates.router,
        storefront.router,
        order_shipping.router,
        delivery_settings.router,
        shipping_settings.router,
        boards.router,
        templates.router,
        ticket.router,
        console_jobs.router,
        api.router,
        events.router,
        owner.router,
        page.router,
        sandbox_page.router,
    ):
        app.router.routes.extend(router.routes)
    app.router.routes.append(mcp_route())
