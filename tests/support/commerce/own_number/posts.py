"""A private reply to a Status or a group post, as GOWS delivers it."""

from base64 import b64encode

from tests.support.fakes.waha_webhooks import SHOP, new_native_id

STATUS = "status@broadcast"
GROUP = "120363041234567890@g.us"


def quoting(post, *, author=SHOP, source=STATUS, picture=None, thumbnail=None):
    """Return the fields of a message that quotes a post. ``picture`` is WAHA's ``media``."""
    quoted = {"extendedTextMessage": {"text": post}}
    if picture or thumbnail:
        preview = b64encode(thumbnail or b"").decode()
        quoted = {"imageMessage": {"caption": post, "JPEGThumbnail": preview}}
    post_id = new_native_id()
    context = {
        "stanzaID": post_id,
        "participant": author.replace("@c.us", "@s.whatsapp.net"),
        "remoteJID": source,
        "quotedMessage": quoted,
    }
    reply_to = {"id": post_id, "participant": author, "body": post, "media": picture}
    return {
        "replyTo": reply_to | {"_data": quoted},
        "_data": {"Message": {"extendedTextMessage": {"contextInfo": context}}},
    }
