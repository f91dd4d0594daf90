"""The texts of tickets that the platform writes, stored as a code so that they translate."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Final

_NOT_PAID_REFUND: Final = (
    "The order is still unpaid. Refund this payment, and ask the customer to pay the exact total."
)

TEXTS: Final[Mapping[str, tuple[str, str]]] = {
    "underpaid": ("Order %(number)s: the customer paid too little", _NOT_PAID_REFUND),
    "overpaid": ("Order %(number)s: the customer paid too much", _NOT_PAID_REFUND),
    "wrong_currency": ("Order %(number)s: paid in another currency", _NOT_PAID_REFUND),
    "surplus": (
        "Order %(number)s: return the overpayment",
        "The order is paid. Return the difference to the customer, then record the refund.",
    ),
    "unapplied": (
        "Order %(number)s: money that pays for no order",
        "This money is still the customer's. Refund it, or use it for one of their orders.",
    ),
    "counted_twice": (
        "Is the money of %(number)s recorded twice?",
        "It pays no order, and the same amount was then recorded for order %(detail)s. If that is"
        " the same money, undo this payment. If not, resolve this ticket.",
    ),
    "paid_twice": (
        "Order %(number)s: paid twice",
        "The order was already paid. Refund the second payment.",
    ),
    "paid_after_cancellation": (
        "Order %(number)s: paid after it was cancelled",
        "The order is cancelled, replaced or refunded. Refund this payment.",
    ),
    "paid_though_called_off": (
        "Order %(number)s: paid before it could be cancelled",
        "The payment arrived first, so the order is paid. Ask the customer whether they still want"
        " it, or refund it.",
    ),
    "voucher_used_up": (
        "Order %(number)s: paid too late, and its voucher is used up",
        "The order had expired, and its voucher has reached its limit since. Refund this payment."
        " To keep the sale, place a new order with a discount.",
    ),
    "paid_after_expiry": (
        "Order %(number)s: paid too late, and now sold out",
        "The order had expired and its items are gone. Refund this payment, or offer the customer"
        " something else.",
    ),
    "proof_sold_out": (
        "Order %(number)s: a late payment proof, and now sold out",
        "The order had expired and its items are gone. If the money has arrived, restock and"
        " approve the proof, or return the money and reject the proof.",
    ),
    "proof_unfiled": (
        "A customer sent a file that may be a receipt",
        "They have no order, or the file could not be stored. Look at it in the chat. If the money"
        " has arrived, record it on their order; make the order first if there is none. Then tell"
        " the customer the result.",
    ),
    "proof_unmatched": (
        "A payment proof is on no order yet",
        "The customer has not confirmed their order, or the amount matches nothing that is due."
        " Under Payments, put the proof on an order or ignore it. If they do not order, return"
        " their money.",
    ),
    "proof_unmatched_expired": (
        "Order %(number)s: expired while a payment proof waited",
        "The customer sent a proof that is on no order, and nobody has checked it for a day. If it"
        " is for this order, put it on the order under Payments.",
    ),
    "proof_possible": (
        "Order %(number)s: expired, but the customer had sent a file",
        "The AI did not take the file for a payment proof. Look at it in the chat. If the money has"
        " arrived, record it on the order.",
    ),
    "proof_unchecked": (
        "Order %(number)s: a payment proof has waited for a day",
        "The order does not expire, and its items stay reserved, until someone checks the proof."
        " Approve it, reject it, or mark it as no receipt.",
    ),
    "wrong_environment": (
        "Order %(number)s: test and real payments are mixed up",
        "A test payment cannot pay a real order, nor the reverse, so nothing was booked. Check your"
        " payment accounts.",
    ),
    "reversed": (
        "Order %(number)s: the payment provider took the money back",
        "The payment succeeded and was then reversed. Do not ship the order. If it has left, ask"
        " the customer to pay again.",
    ),
    "refunded_elsewhere": (
        "Order %(number)s: refunded in the payment provider's dashboard",
        "The refund is booked. Check whether the order should still be shipped.",
    ),
    "refunded_twice": (
        "Order %(number)s: refunded twice",
        "Both you and the payment provider refunded the customer. Ask them to return the extra"
        " refund.",
    ),
    "disputed": (
        "Order %(number)s: the customer disputes the payment",
        "Answer the dispute in the payment provider's dashboard before its deadline, with proof of"
        " delivery.",
    ),
    "provider_silent": (
        "Order %(number)s: the payment provider is not responding",
        "It is not known whether the customer has paid. The items stay reserved for up to two"
        " hours.",
    ),
    "provider_refuses": (
        "Order %(number)s: no payment link could be made",
        "The payment provider rejected the request. Check your payment accounts.",
    ),
    "refund_refused": (
        "Order %(number)s: send the refund yourself",
        "The payment provider cannot refund this payment. Send the money yourself, then record the"
        " refund.",
    ),
    "refund_without_amount": (
        "Order %(number)s: partly refunded, amount unknown",
        "The payment provider reports a partial refund without its amount, so nothing was booked."
        " Look it up in the provider's dashboard.",
    ),
    "unconfirmed": (
        "Order %(number)s: a reported payment could not be confirmed",
        "The payment provider reported a payment but has not confirmed it, so nothing was booked."
        " Look it up in the provider's dashboard and tell the customer. This ticket resolves itself"
        " if the payment is confirmed.",
    ),
    "unreadable": (
        "Order %(number)s: the payment's status could not be read",
        "Compare this payment with the payment provider's dashboard.",
    ),
    "no_payment_account": (
        "Order %(number)s: tell the customer how to pay",
        "The customer got no payment link, because the shop has no payment account. Tell them how"
        " to pay and record the payment when it arrives, or connect Midtrans or Xendit.",
    ),
    "no_way_to_pay": (
        "Order %(number)s: tell the customer how to pay",
        "The payment provider gave no link or code. Tell the customer another way to pay and"
        " record the payment when it arrives.",
    ),
    "expiry_failed": (
        "Order %(number)s: its items are still reserved",
        "The order should have expired or been cancelled, but a technical error prevents it. It is"
        " tried again every hour. Tell the person who runs this server.",
    ),
    "expired_unheard": (
        "Order %(number)s expired while WhatsApp was disconnected",
        "Messages have been missing for three days, so its items are back in stock. Look for a"
        " payment on your phone and in your bank. Record it, or tell the customer yourself.",
    ),
    "correction_requested": (
        "Order %(number)s: the customer asks for a change",
        "Approve or decline it on the order's page before you send the order.",
    ),
    "cancellation_requested": (
        "Order %(number)s: the customer asks to cancel",
        "Cancel or refund the order on its page, or decline the request. Until then it cannot be"
        " sent.",
    ),
    "rest_overdue": (
        "Order %(number)s: the rest is overdue",
        "Ask the customer again, or give them a new due date. If the goods are still with you, you"
        " can cancel the order and keep or refund the deposit.",
    ),
    "couriers_refuse": (
        "Biteship gives no shipping rates",
        "Check your Biteship balance and API key. Until then, customers get your zone's fee or wait"
        " for you to name one.",
    ),
    "shipment_not_booked": (
        "Order %(number)s: the courier was not booked",
        "Nothing was charged. Correct the cause that is named below and book again, or send the"
        " parcel another way.",
    ),
    "shipment_outcome_unknown": (
        "Order %(number)s: check whether the courier is booked",
        "Biteship may have booked it without answering. On the order's page, ask again, which"
        " never books twice. Or look for the reference %(booking)s in Biteship's dashboard and"
        " record what you find.",
    ),
    "shipment_unreachable": (
        "Biteship gives no status of your parcels",
        "Check the courier account in the settings. Until it works again, mark booked orders as"
        " shipped and delivered yourself.",
    ),
    "shipment_order_changed": (
        "Order %(number)s: book the courier again",
        "The order's payment or items changed, so its booking was cancelled. Throw the old label"
        " away, and book again when the order is ready.",
    ),
    "shipment_order_differs": (
        "Order %(number)s: its courier booking no longer fits",
        "The order was paid, cancelled, refunded or sent another way after the booking. Cancel"
        " the booking if you still have the parcel. Otherwise contact the courier, who still"
        " collects any COD amount.",
    ),
    "shipment_not_cancelled": (
        "Order %(number)s: the courier booking could not be cancelled",
        "The booking still stands, with any COD amount. Keep the parcel if you still have it, and"
        " contact Biteship.",
    ),
    "shipment_courier_cancelled": (
        "Order %(number)s: the courier cancelled the booking",
        "Its label and tracking number are no longer valid. Book again, or send the parcel"
        " another way.",
    ),
    "shipment_not_sent": (
        "Order %(number)s: marked as shipped, but no courier has the parcel",
        "Its booking failed or was cancelled. Tell the customer, and book again with a new label."
        " If the parcel leaves another way, add its tracking number or mark it as delivered.",
    ),
    "shipment_held_up": (
        "Order %(number)s: the parcel is held up",
        "The courier reports a hold, or is taking unusually long. Ask the courier, and tell the"
        " customer.",
    ),
    "shipment_returning": (
        "Order %(number)s: the parcel is coming back",
        "The courier could not deliver it. When it is back, send it again, refund it, or record"
        " the return of an unpaid order.",
    ),
    "shipment_lost": (
        "Order %(number)s: the parcel is lost or destroyed",
        "Claim its value from Biteship. Send the order again or refund it, and tell the customer.",
    ),
    "unknown_payment": (
        "A payment of %(amount)s that belongs to no order",
        "If nothing else of yours uses this payment account, find out whose money it is.",
    ),
    "unknown_report": (
        "A reported payment that belongs to no order",
        "If nothing else of yours uses this payment account, look it up in the payment provider's"
        " dashboard.",
    ),
    "return_requested": (
        "Order %(number)s: a return or an exchange",
        "Open the return to approve or refuse it. This ticket is resolved when the return ends.",
    ),
    "model_failing": (
        "The AI cannot answer: check the model %(model)s",
        "Chats that meet this error are handed over to staff. Check the model and its key on"
        " the AI assistant page, then return those chats to the AI.",
    ),
    "order_called_off": (
        "Order %(number)s seems to be called off",
        "The AI read that in its chat. If it is right, cancel the order, which frees its stock.",
    ),
    "reading_incomplete": (
        "A sale or payment may be missing",
        "The AI saw a sale or payment in a chat, but could not make its card. Check the chat:"
        " %(link)s",
    ),
    "reading_failed": (
        "The AI could not read a chat: check the model %(model)s",
        "A sale may be missing. Open To record, and have the chat read again or check it yourself.",
    ),
    "model_outage": (
        "The AI cannot answer: check the model %(model)s",
        "Customers wait until staff reply. System status says what to do. When the model works"
        " again, the AI answers the chats that no one has taken.",
    ),
    "webhook_stopped": (
        "A webhook is switched off: %(url)s",
        "Fix the receiver, switch the webhook on again in Settings, and replay what it missed.",
    ),
}
"""The subject and the advice, by code. Payment codes are the values of `PaymentIssue`."""

DETAILS: Final = (
    "Received %(received)s; %(total)s was due.",
    "Amount to refund: %(refund)s",
    "Payment reference: %(reference)s",
    "Provider's transaction: %(transaction)s",
    "Technical details: %(detail)s",
)
"""Lines that follow the advice if their values are known."""

_PLACEHOLDER: Final = re.compile(r"%\((\w+)\)s")


@dataclass(frozen=True, slots=True)
class SystemText:
    """A code of `TEXTS` with the values of its placeholders."""

    code: str
    values: Mapping[str, str]

    def subject(self, translate: Callable[[str], str] = str) -> str:
        return translate(TEXTS[self.code][0]) % self.values

    def description(self, translate: Callable[[str], str] = str) -> str:
        known = (each for each in DETAILS if all(map(self.values.get, _PLACEHOLDER.findall(each))))
        values = {**self.values, "detail": translate(self.values.get("detail", ""))}
        return "\n".join(translate(each) % values for each in (TEXTS[self.code][1], *known))
