"""Starting the basket from a catalogue cart, the last order, or a placed order to change."""

import re
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.changes import Kind
from offline_model.parsing.notes import read_times
from offline_model.parsing.order_actions import OrderAction
from offline_model.policy.basket import BASKET, CHANGE_ORDER
from offline_model.policy.payments import switches_placed_order
from offline_model.policy.placed_orders import named_orders
from offline_model.policy.resolver import ItemResolver
from offline_model.policy.tools import Tools
from offline_model.replies.order_reply import OrderReply

_CHANGES_ORDER: Final = re.compile(
    r"\b(?:(?:ubah|rubah|ganti|edit|revisi|change)\w*\s+(?:my |the )?(?:pesan|order)"
    r"|(?:pesanan|orderan|order)\w*(?: \w+)? (?:di ?)?(?:ubah|ganti|tambah)"
    r"|(?:di)?gabung|(?:ke|di) (?:pesanan|order)\w* (?:yang |yg )?(?:tadi|itu|ini)"
    r"|to (?:my|the|that) order)",
    re.IGNORECASE,
)
_ORDERS_ANEW: Final = re.compile(
    r"\b(?:(?:pes[ae]n|order|beli)\w* (?:lagi|baru|again)|(?:new|another|second|separate) order)\b",
    re.IGNORECASE,
)


def start_basket(
    dialogue: Dialogue, tools: Tools, order: OrderReply, resolver: ItemResolver
) -> Result | None:
    """Return the result that started this turn's basket, if any, and say what went wrong.

    Raises `MissingCalls`.
    """
    started = next((each for each in tools.results if each.args.get("repeat") == "cart"), None)
    if started is None and _has_action(dialogue, OrderAction.REORDER):
        started = tools.ask(BASKET, repeat="last", new_order=True)
    elif started is None and not _has_action(dialogue, OrderAction.CANCEL):
        started = _open_correction(dialogue, tools, resolver)
    if started is None:
        return None
    if started.failed:
        order.refused(started)
    elif left_out := started.data.get("left_out"):
        order.reply.parts.append(left_out["block"])
    return started


def _has_action(dialogue: Dialogue, action: OrderAction) -> bool:
    return any(action in each.purchase.actions for each in dialogue.incoming)


def _open_correction(dialogue: Dialogue, tools: Tools, resolver: ItemResolver) -> Result | None:
    """Open the correction of the named order, or else of the unpaid one, if they change it."""
    if numbers := named_orders(dialogue):
        asks = (each.purchase.changes or each.purchase.destination for each in dialogue.incoming)
        is_changed = any(asks) or _changes_placed_order(dialogue, tools, order=numbers[0])
        return tools.ask(CHANGE_ORDER, order=numbers[0]) if is_changed else None
    if dialogue.shop.state != "payment":
        return None
    if _changes_placed_order(dialogue, tools):
        return tools.ask(CHANGE_ORDER)
    opened = tools.ask(CHANGE_ORDER) if _adds_goods(dialogue, resolver) else None
    return None if opened is None or opened.failed else opened  # they can still be a new order


def _changes_placed_order(dialogue: Dialogue, tools: Tools, **number: str) -> bool:
    """Recognise "jadi 2 ya", "ubah pesanan", another way to pay, a new address or a note."""
    if switches_placed_order(dialogue, tools, **number):
        return True
    changes = [each for each in dialogue.changes if each.kind not in (Kind.ADD, Kind.KEEP)]
    purchases = [each.purchase for each in dialogue.incoming]
    is_moved = any(each.destination and each.destination.address for each in purchases)
    # a name may belong to another request, and a time alone may say when they will pay
    plain = (each for each in purchases if not (each.actions or each.destination))
    notes = (note for each in plain for note in each.notes)
    has_note = any(read_times(note) != [note] for note in notes)
    has_details = not dialogue.changes and (is_moved or has_note)
    return bool(changes) or has_details or any(map(_CHANGES_ORDER.search, dialogue.texts))


def _adds_goods(dialogue: Dialogue, resolver: ItemResolver) -> bool:
    """Recognise "tambah 1 kuas". "Pesan lagi", or goods for another address, are a new order."""
    changes = dialogue.changes
    if not (changes and changes[0].is_more) or any(map(_ORDERS_ANEW.search, dialogue.texts)):
        return False
    shown = "\n".join(dialogue.replies).lower()
    places = (each.purchase.destination for each in dialogue.incoming)
    if any(each and each.address and each.address.lower() not in shown for each in places):
        return False
    return any(each.item.is_bare_number or resolver.is_sold(each.item) for each in changes)
