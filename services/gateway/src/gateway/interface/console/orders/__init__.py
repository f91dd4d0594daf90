"""The console's pages for orders and payments."""

from gateway.interface.console.orders import (
    actions,
    approvals,
    collection,
    corrections,
    debts,
    deposits,
    new_order,
    pages,
    payment_questions,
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
    deposits.router,
    approvals.router,
    payment_questions.router,
    recording.router,
    receipts.router,
    payments.router,
    collection.router,
    collection.files_router,
)
