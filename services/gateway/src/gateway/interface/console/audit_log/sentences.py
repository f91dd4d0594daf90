"""Audit log entries as sentences in the reader's language."""

from typing import Final

from gateway.domain.entities.audit_entry import AuditCategory, AuditEntry
from gateway.interface.console.settings.notifications import OCCASIONS
from gateway.interface.formatting.values import money_in, words
from gateway.interface.i18n.translations import N_, _, messages_in
from shared.kernel.audit_actor import ActorKind, AuditActor, Via

CATEGORIES: Final = {
    AuditCategory.SIGN_INS: N_("Sign-ins"),
    AuditCategory.MEMBERS: N_("Team"),
    AuditCategory.KEYS: N_("API keys"),
    AuditCategory.SETTINGS: N_("Settings"),
    AuditCategory.PRICES: N_("Prices"),
    AuditCategory.DISCOUNTS: N_("Vouchers and discounts"),
    AuditCategory.ORDERS: N_("Orders"),
    AuditCategory.PAYMENTS: N_("Payments and refunds"),
    AuditCategory.DATA: N_("Exports, erasures and consent"),
}
ACTIONS: Final = {
    "session.created": N_("%(name)s signed in."),
    "password_link.created": N_("%(actor)s made a password link for %(name)s."),
    "two_factor.enabled": N_("%(name)s turned on two-step sign-in."),
    "two_factor.disabled": N_("%(actor)s turned off two-step sign-in for %(name)s."),
    "recovery_code.used": N_("A recovery code of %(name)s was used."),
    "recovery_code.renewed": N_("%(name)s made new recovery codes."),
    "recovery_key.viewed": N_("%(actor)s viewed the recovery key."),
    "recovery_key.saved": N_("%(actor)s confirmed that the recovery key is saved."),
    "order.corrected": N_("%(actor)s corrected order %(name)s."),
    "order.tracking_set": N_("%(actor)s changed the tracking number of order %(name)s."),
    "order.cancelled": N_("%(actor)s cancelled order %(name)s."),
    "payment.recorded": N_("%(actor)s recorded a payment of %(amount)s for order %(name)s."),
    "payment.reversed": N_("%(actor)s reversed a payment of %(amount)s for order %(name)s."),
    "refund.requested": N_("%(actor)s requested a refund of %(amount)s for order %(name)s."),
    "refund.recorded": N_("%(actor)s recorded a refund of %(amount)s for order %(name)s."),
    "refund.reversed": N_("%(actor)s reversed a refund of %(amount)s for order %(name)s."),
    "refund.completed": N_("The provider refunded %(amount)s for order %(name)s."),
    "refund.dropped": N_("The requested refund of %(amount)s for order %(name)s was not made."),
    "expense.recorded": N_("%(actor)s recorded an expense of %(amount)s."),
    "expense.reversed": N_("%(actor)s reversed an expense of %(amount)s."),
    "courier_payout.recorded": N_("%(actor)s recorded a payout of %(amount)s from %(name)s."),
    "courier_payout.reversed": N_("%(actor)s reversed a payout of %(amount)s from %(name)s."),
    "move.recorded": N_("%(actor)s moved %(amount)s between two accounts."),
    "move.reversed": N_("%(actor)s reversed a move of %(amount)s."),
    "income.recorded": N_("%(actor)s recorded other income of %(amount)s."),
    "income.reversed": N_("%(actor)s reversed other income of %(amount)s."),
    "customers.exported": N_("%(actor)s exported the customer list."),
    "orders.exported": N_("%(actor)s exported orders."),
    "products.exported": N_("%(actor)s exported the products."),
    "report.exported": N_("%(actor)s exported the report “%(name)s”."),
    "shop_data.exported": N_("%(actor)s exported all of the shop's data."),
    "price_list.assigned": N_("%(actor)s gave a customer the price list %(name)s."),
    "price_list.unassigned": N_("%(actor)s took a customer off the price list %(name)s."),
    "customer.ai_mode_changed": N_("%(actor)s changed what the AI does for a contact."),
    "customer.erased": N_("%(actor)s erased a customer."),
    "customer.consent_given": N_("%(actor)s recorded that a customer wants offers."),
    "customer.consent_withdrawn": N_("%(actor)s recorded that a customer wants no more offers."),
    "customer.opted_out": N_("%(actor)s stopped the notifications to a customer."),
    "customer.opted_in": N_("%(actor)s resumed the notifications to a customer."),
}
_FAILURES: Final = {
    "wrong_password": N_("Somebody entered a wrong password for %(name)s."),
    "wrong_code": N_("Somebody entered the right password but a wrong code for %(name)s."),
    "no_shop": N_("%(name)s tried to sign in, but has no access."),
}
_VERBS: Final = {
    "created": N_("%(actor)s added %(thing)s."),
    "updated": N_("%(actor)s changed %(thing)s."),
    "deleted": N_("%(actor)s deleted %(thing)s."),
}
THINGS: Final = {
    "member": N_("the team member %(name)s"),
    "api_key": N_("the API key “%(name)s”"),
    "signing_secret": N_("the signing secret of job callbacks"),
    "shop": N_("the shop %(name)s"),
    "tax": N_("the tax and service charge"),
    "delivery": N_("the delivery zones and couriers"),
    "payment_methods": N_("the payment methods"),
    "payment_account": N_("the payment account “%(name)s”"),
    "bank_feed": N_("the connection to Moota"),
    "money_account": N_("the account %(name)s"),
    "channel": N_("the WhatsApp number “%(name)s”"),
    "model": N_("the AI model “%(name)s”"),
    "prompt": N_("the prompt template “%(name)s”"),
    "agent": N_("the job agent “%(name)s”"),
    "budget": N_("the AI budget"),
    "webhook": N_("the webhook to %(name)s"),
    "notification": N_("the customer notification “%(name)s”"),
    "custom_tool": N_("the AI tool “%(name)s”"),
    "alert_phone": N_("the alert number of %(name)s"),
    "price": N_("the price of %(name)s"),
    "product": N_("the product %(name)s"),
    "product_options": N_("the options of %(name)s"),
    "price_list": N_("the price list %(name)s"),
    "voucher": N_("the voucher %(name)s"),
    "order_discount": N_("the discount or shipping fee of order %(name)s"),
}
_ACTORS: Final = {
    ActorKind.API_KEY: N_("The API key “%(name)s”"),
    ActorKind.OPERATOR: N_("The server's operator"),
    ActorKind.ANONYMOUS: N_("Somebody"),
    ActorKind.SYSTEM: N_("The system"),
}
_VIA: Final = {
    Via.CONSOLE: N_("in the console"),
    Via.API: N_("through the API"),
    Via.MCP: N_("through MCP"),
    Via.CLI: N_("on the command line"),
}


def sentence(entry: AuditEntry) -> str:
    """Say who did what. An action without a text of its own is named by its code."""
    details = entry.details
    verb = entry.action.partition(".")[2]
    name = entry.subject or _("(draft)")
    if entry.kind == "notification":
        name = next((_(text) for kind, text in OCCASIONS.items() if kind == name), name)
    elif entry.kind == "report":
        name = messages_in("report").get(name, name)
    actor = _(_ACTORS.get(entry.actor.kind, "%(name)s"), name=entry.actor.name)
    if text := _FAILURES.get(details.get("reason", "")) or ACTIONS.get(entry.action):
        amount = money_in(details["amount"], details["currency"]) if "amount" in details else ""
        return _(text, actor=actor, name=name, amount=amount)
    known = THINGS.get(entry.kind)
    subject = _(known, name=name) if known else f"{words(entry.kind)} {entry.subject}".strip()
    description = _(_VERBS.get(verb, _VERBS["updated"]), actor=actor, thing=subject)
    if entry.kind == "alert_phone" and "customer_id" in details:
        return description + " " + _("It is the number of a customer.")
    return description


def origin(actor: AuditActor) -> list[str]:
    """Say how and from where the actor came."""
    return [part for part in (actor.via and _(_VIA[actor.via]), actor.address) if part]
