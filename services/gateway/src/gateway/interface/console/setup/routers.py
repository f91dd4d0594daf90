"""The routers of these pages."""

from gateway.interface.console.setup import (
    ai,
    ai_tests,
    auto_replies,
    bank_feed,
    checklist,
    cloud_numbers,
    hours,
    number_modes,
    numbers,
    payment_accounts,
    payment_methods,
    private_contacts,
    private_numbers,
    quiet_chats,
    shop,
)

SETUP_ROUTERS = (
    checklist.public,
    payment_methods.router,
    bank_feed.router,
    auto_replies.router,
    ai_tests.router,
    cloud_numbers.router,  # before the route that would match "cloud" as a number's id
    number_modes.router,
    private_contacts.router,
    private_numbers.router,
    quiet_chats.router,
    *(module.router for module in (checklist, shop, hours, payment_accounts, numbers, ai)),
)
