"""The console's pages for orders and payments."""

from gateway.interface.console.orders import actions, collection, new_order, pages, payments

routers = (
    pages.router,
    new_order.router,
    actions.router,
    payments.router,
    collection.router,
    collection.files_router,
)
