"""The routers of these pages."""

from gateway.interface.console.setup import (
    ai,
    checklist,
    hours,
    numbers,
    payment_accounts,
    payment_methods,
    shop,
)

SETUP_ROUTERS = (
    checklist.public,
    payment_methods.router,
    *(module.router for module in (checklist, shop, hours, payment_accounts, numbers, ai)),
)
