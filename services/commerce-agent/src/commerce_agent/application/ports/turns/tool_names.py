"""The names of the tools and actions that code calls itself, or whose steps it reads."""

from typing import Final

ASK_STAFF: Final = "ask_staff"
CANCEL: Final = "cancel_order"
CHANGE_ORDER: Final = "change_order"
CHECK_PAYMENT: Final = "check_payment_status"
CONFIRM: Final = "confirm_order"
HAND_OVER: Final = "hand_over_to_human"
ORDER_STATUS: Final = "get_order_status"
PAY: Final = "initiate_payment"
QUOTE_SHIPPING: Final = "quote_shipping"
SEARCH_KNOWLEDGE: Final = "search_knowledge"
STAY_SILENT: Final = "stay_silent"
UPDATE_BASKET: Final = "update_basket"

# actions that an argument selects
CHANGE_BASKET: Final = "change_basket"
FILL_BASKET: Final = "fill_basket"
QUOTE_TOTAL: Final = "quote_total"
"""The action of ``update_basket`` without goods."""
WITHDRAW: Final = "withdraw_request"
"""The action of ``change_order`` that ends a waiting request."""

REPLY: Final = "reply"
"""The argument that carries the turn's reply. The runner reads it; executors never see it."""
