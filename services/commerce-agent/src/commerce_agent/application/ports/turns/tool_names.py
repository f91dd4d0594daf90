"""The names of the tools and actions that code calls itself, or whose steps it reads."""

from typing import Final

ASK_STAFF: Final = "ask_staff"
CHANGE_ORDER: Final = "change_order"
CONFIRM: Final = "confirm_order"
HAND_OVER: Final = "hand_over_to_human"
ORDER_STATUS: Final = "get_order_status"
QUOTE_SHIPPING: Final = "quote_shipping"
QUOTE_TOTAL: Final = "quote_total"
SEARCH_KNOWLEDGE: Final = "search_knowledge"
STAY_SILENT: Final = "stay_silent"

# actions that an argument selects
CANCEL: Final = "cancel_order"
CHECK_PAYMENT: Final = "check_payment_status"
FILL_BASKET: Final = "fill_basket"
PAY: Final = "initiate_payment"

REPLY: Final = "reply"
"""The argument that carries the turn's reply. The runner reads it; executors never see it."""
WITHDRAW: Final = "withdraw_request"
"""The action of ``change_order`` that ends a waiting request."""
