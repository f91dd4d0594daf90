"""Webhooks of a phone's broadcast lists, as GOWS sends them."""

from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks

LIST = "1767000002@broadcast"
_HOOKS = Webhooks(engine="GOWS")


def to_list(text, recipients, **options):
    """Build the shop's message. ``recipients`` maps phone addresses to hidden ones."""
    payload = _HOOKS.payload(text, chat=LIST, from_me=True, **options)
    payload["_data"]["Info"]["BroadcastRecipients"] = [
        {"PN": phone.replace("@c.us", "@s.whatsapp.net"), "LID": lid}
        for phone, lid in recipients.items()
    ]
    return _HOOKS.event("message.any", payload)


def from_list(text, sender=CUSTOMER, **options):
    return _HOOKS.message(text, chat=LIST, participant=sender, **options)
