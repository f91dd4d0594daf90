"""Meta's rules for the text of a template."""

import pytest

from commerce_agent.domain.services.customer_texts.order_notifications import STANDARD_TEMPLATES
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from shared.kernel.errors import Invalid

BODY = "Gamis baru sudah datang."


@pytest.mark.parametrize(
    ("fields", "code"),
    [
        *(
            ({"header": each}, "template_header_not_plain")
            for each in (
                "*Promo*",
                "_Promo_",
                "~Rp99~",
                "```x```",
                "Promo 🎉",
                "⭐",
                "❤",
                "1️⃣",
                "🇮🇩",
            )
        ),
        ({"footer": "Terima kasih 🙏"}, "template_footer_not_plain"),
        ({"buttons": ("Mau ✅",)}, "template_button_not_plain"),
        ({"buttons": ("*Mau*",)}, "template_button_not_plain"),
        ({"body": BODY + "🎉" * 11}, "too_many_template_emojis"),
        ({"body": "Halo kak {{a}}{{b}} ada gamis baru ya"}, "template_variables_adjacent"),
        ({"body": "Halo kak {{a}} \n{{b}} ada gamis baru ya"}, "template_variables_adjacent"),
        ({"body": "Halo {{a}}, {{b}}, {{c}}, {{d}} ya"}, "too_many_template_variables"),
        ({"body": "Halo kak {{a}} - - - {{b}} ya kak"}, "too_many_template_variables"),
    ],
)
def test_a_text_that_meta_refuses_is_rejected(fields, code):
    with pytest.raises(Invalid) as raised:
        TemplateContent(**{"body": BODY} | fields).validated()
    assert raised.value.code == code


@pytest.mark.parametrize(
    "fields",
    [
        {"header": "Diskon 20% – Café & Butik™ №1", "footer": "© Butik Sari"},
        {"body": "Halo {{name}}, *gamis baru* 🎉"},
        {"body": BODY + "👨‍👩‍👧👍🏽🇮🇩❤️1️⃣" * 2},
        {"body": "你好{{name}}您的订单已经发货了"},
        *({"body": body} for each in STANDARD_TEMPLATES.values() for body in each.values()),
    ],
)
def test_other_texts_pass_unchanged(fields):
    content = TemplateContent(**{"body": BODY} | fields)
    assert content.validated() == content
