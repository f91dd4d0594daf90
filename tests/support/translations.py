"""Finds the texts that pages can show, and what the Indonesian catalogues lack.

``python -m tests.support.translations`` prints the missing entries, ready for a ``.po`` file.
"""

import io
import json
import re
import sys
from collections import defaultdict
from html.parser import HTMLParser
from pathlib import Path

from babel.messages.extract import DEFAULT_KEYWORDS, extract
from babel.messages.pofile import read_po
from jinja2 import Environment

from commerce_agent.domain.value_objects import ticket_texts as system_text
from tests.support import error_texts

ROOT = Path(__file__).parents[2]
GATEWAY = ROOT / "services/gateway/src/gateway"
INTERFACE = GATEWAY / "interface"
CATALOGUES = sorted((INTERFACE / "locales/id").glob("*.po"))
_OWN_LANGUAGE = {"docs.html", "pay/page.html"}
"""The API reference is English; the payment page has its texts in the customer's language."""
_PRODUCT_NAMES = re.compile(r"AI Platform|WhatsApp|WAHA|Midtrans|Xendit|QRIS|Excel|CSV|SKU|AI|API")
_PLACEHOLDER = re.compile(r"%\(\w+\)[sd]|%%|%")


def templates():
    return sorted((INTERFACE / "templates").rglob("*.html"))


def source_texts():
    """Return the file of each (context, text) that code, templates and scripts translate."""
    jinja = {"newstyle_gettext": "true", "trimmed": "true", "silent": "false"}
    found = {}
    for path in templates():
        found |= _extract("jinja2.ext:babel_extract", path, DEFAULT_KEYWORDS, jinja)
    for path in INTERFACE.rglob("*.py"):
        if "i18n" in path.read_text():
            found |= _extract("python", path, DEFAULT_KEYWORDS, {})
    for path in (INTERFACE / "static").rglob("*.js"):
        if "vendor" not in path.parts:
            texts = _extract("javascript", path, {"t": None}, {"parse_template_string": True})
            found |= {("script", text): path for _, text in texts}
    ticket_texts = (*(text for _, text in system_text.TEXTS.values()), *system_text.DETAILS)
    found |= {(None, text): Path(system_text.__file__) for text in ticket_texts}
    return found | error_texts.of_the_platform().ids


def _extract(method, path, keywords, options):
    messages = extract(method, io.BytesIO(path.read_bytes()), keywords, options=options)
    return {
        (context, text if isinstance(text, str) else text[0]): path
        for _, text, _, context in messages
    }


def translations():
    """Return every translation of each (context, text), by the file that has it."""
    found = defaultdict(dict)
    for path in CATALOGUES:
        with path.open("rb") as file:
            for message in read_po(file, abort_invalid=True):
                text, translation = (
                    each if isinstance(each, str) else each[0]
                    for each in (message.id, message.string)
                )
                if text and translation:
                    found[message.context, text][path.name] = translation
    return found


def missing_entries():
    known = translations()
    return [
        f"#: {path.name}\n"
        + (f"msgctxt {json.dumps(context)}\n" if context else "")
        + f'msgid {json.dumps(text, ensure_ascii=False)}\nmsgstr ""\n'
        for (context, text), path in source_texts().items()
        if (context, text) not in known
    ]


def wrong_placeholders():
    """Return the translations that would fail or lose a value when they are filled."""
    return [
        f"{name}: {translation!r} does not have the placeholders of {text!r}"
        for (_, text), by_file in translations().items()
        for name, translation in by_file.items()
        if _placeholders(text) != _placeholders(translation)
    ]


def _placeholders(text):
    """Return the placeholders of a text. ``%(name).0s`` leaves a value out on purpose."""
    return set(_PLACEHOLDER.findall(text.replace(").0s", ")s")))


def assembled_errors():
    """Return the errors that have no message id, because their text is put together first."""
    return [
        f"{path.relative_to(ROOT)}:{expression.lineno}: give this text and its values to Detail()"
        for path, expression in error_texts.of_the_platform().assembled
    ]


def unmarked_texts():
    """Return the words in templates that are not marked for translation."""
    found = []
    for path in templates():
        name = path.relative_to(INTERFACE / "templates").as_posix()
        if name not in _OWN_LANGUAGE:
            parser = _VisibleText()
            parser.feed(_without_jinja(path.read_text()))
            found += [f"{name}: {text!r} is not marked with _()" for text in parser.texts]
    return found


def _without_jinja(source):
    source = re.sub(r"\{%-? *trans\b.*?endtrans *-?%\}", "", source, flags=re.DOTALL)
    return " ".join(value for _, kind, value in Environment().lex(source) if kind == "data")


class _VisibleText(HTMLParser):
    """Collects text and text attributes, except in code and under ``translate="no"``."""

    def __init__(self):
        super().__init__()
        self.texts = []
        self._skipping = None

    def handle_starttag(self, tag, attrs):
        if ("translate", "no") in attrs or tag in ("code", "pre", "kbd", "script"):
            if tag not in ("input", "img"):
                self._skipping = self._skipping or tag
            return
        for name, value in attrs:
            if name in ("alt", "aria-label", "placeholder", "title", "hx-confirm", "data-label"):
                self.handle_data(value or "")

    def handle_endtag(self, tag):
        if tag == self._skipping:
            self._skipping = None

    def handle_data(self, data):
        # a word followed by "=" is an attribute that a template adds to a tag
        words = re.sub(r'[\w:-]+="[^"]*"?', "", _PRODUCT_NAMES.sub("", data))
        if not self._skipping and re.search(r"[A-Z][a-z]+|[a-z]{2,} [a-z]{2,}", words):
            self.texts.append(" ".join(data.split()))


if __name__ == "__main__":
    problems = [*missing_entries(), *wrong_placeholders(), *assembled_errors(), *unmarked_texts()]
    sys.exit("\n".join(problems) or None)
