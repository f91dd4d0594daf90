"""Starting the basket from a catalogue cart, the last order, or a placed order to change."""

import re
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.changes import Kind
from offline_model.parsing.order_actions import OrderAction
from offline_model.policy.basket import CHANGE_ORDER, CREATE
from offline_model.policy.payments import switches_placed_order
from offline_model.policy.tools import Tools
from offline_model.replies.order_reply import OrderReply

_CHANGES_ORDER: Final = re.compile(
    r"\b(?:(?:ubah|rubah|ganti|edit|revisi|change)\w*\s+(?:my |the )?(?:pesan|order)"
    r"|(?:pesanan|orderan|order)\w*(?: \w+)? (?:di ?)?(?:ubah|ganti|tambah)"
    r"|(?:di)?gabung|(?:ke|di) (?:pesanan|order)\w* (?:yang |yg )?(?:tadi|itu|ini)"
    r"|to (?:my|the|that) order)",
    re.IGNORECASE,
)


def start_basket(dialogue: Dialogue, tools: Tools, order: OrderReply) -> Result | None:
    """Return the result that started this turn's basket, if any, and say what went wrong.

    Raises `MissingCalls`.
    """
    started = next((each for each in tools.results if each.args.get("source") == "cart"), None)
    if started is None and _has_action(dialogue, OrderAction.REORDER):
        started = tools.ask(CREATE, source="last_order")
    elif started is None and _changes_placed_order(dialogue, tools):
        started = tools.ask(CHANGE_ORDER)
    if started is None:
        return None
    if started.failed:
        order.refused(started)
    elif left_out := started.data.get("left_out"):
        order.reply.parts.append(left_out["block"])
    return started


def _has_action(dialogue: Dialogue, action: OrderAction) -> bool:
    return any(action in each.purchase.actions for each in dialogue.incoming)


def _changes_placed_order(dialogue: Dialogue, tools: Tools) -> bool:
    """Recognise "jadi 2 ya", "ubah pesanan" or a new address. A plain addition is a new order."""
    if dialogue.shop.state != "payment":
        return False
    changes = [each for each in dialogue.changes if each.kind not in (Kind.ADD, Kind.KEEP)]
    if _has_action(dialogue, OrderAction.CANCEL):
        return False
    if switches_placed_order(dialogue, tools):
        return True
    places = (each.purchase.destination for each in dialogue.incoming)
    is_moved = not dialogue.changes and any(each and each.address for each in places)
    return bool(changes) or is_moved or any(map(_CHANGES_ORDER.search, dialogue.texts))
