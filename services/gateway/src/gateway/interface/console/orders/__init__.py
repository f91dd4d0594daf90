"""The console's pages for orders and payments."""

from gateway.interface.console.orders import (
    actions,
    collection,
    corrections,
    debt_reminders,
    debts,
    decisions,
    deposits,
    new_order,
    pages,
    payments,
    receipts,
    recording,
)

routers = (
    pages.router,
    new_order.router,
    actions.router,
    actions.fulfilment_router,
    corrections.router,
    debts.router,
    debt_reminders.router,
    deposits.router,
    decisions.router,
    recording.router,
    receipts.router,
    payments.router,
    collection.router,
    collection.files_router,
)
