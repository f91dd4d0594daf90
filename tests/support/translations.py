"""Finds the texts that pages can show, and what the Indonesian catalogues lack.

``python -m tests.support.translations`` prints the missing entries, ready for a ``.po`` file.
"""

import ast
import io
import json
import re
import sys
from collections import defaultdict
from html.parser import HTMLParser
from itertools import chain
from pathlib import Path

from babel.messages.extract import DEFAULT_KEYWORDS, extract
from babel.messages.pofile import read_po
from jinja2 import Environment

from commerce_agent.domain.value_objects import system_text

ROOT = Path(__file__).parents[2]
GATEWAY = ROOT / "services/gateway/src/gateway"
INTERFACE = GATEWAY / "interface"
CATALOGUES = sorted((INTERFACE / "locales/id").glob("*.po"))
ERROR_SOURCES = (
    GATEWAY,
    ROOT / "services/commerce-agent/src",
    ROOT / "services/llm-worker/src/llm_worker",
    ROOT / "shared",
)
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
    ticket_texts = (*chain.from_iterable(system_text.TEXTS.values()), *system_text.DETAILS)
    found |= {(None, text): Path(system_text.__file__) for text in ticket_texts}
    return found | _error_messages()


def _extract(method, path, keywords, options):
    messages = extract(method, io.BytesIO(path.read_bytes()), keywords, options=options)
    return {
        (context, text if isinstance(text, str) else text[0]): path
        for _, text, _, context in messages
    }


def _error_messages():
    found = {}
    for path in (path for root in ERROR_SOURCES for path in root.rglob("*.py")):
        source = path.read_text()
        is_for_the_model = "agent_tools" in path.parts
        if is_for_the_model or "    message = " not in source:
            continue
        for kind in (node for node in ast.parse(source).body if isinstance(node, ast.ClassDef)):
            values = {
                node.targets[0].id: node.value.value
                for node in kind.body
                if isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant)
            }
            if {"code", "message"} <= values.keys():
                found[f"error {values['code']}", values["message"]] = path
    return found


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
        for (context, text), by_file in translations().items()
        for name, translation in by_file.items()
        if not _fits(context or "", text, translation)
    ]


def _fits(context, text, translation):
    if not context.startswith("error "):
        return set(_PLACEHOLDER.findall(text)) == set(_PLACEHOLDER.findall(translation))
    try:
        return bool(translation.format(*range(text.count("{}"))))
    except (IndexError, KeyError, ValueError):
        return False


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
        self.texts, self._skipping = [], None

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
    problems = [*missing_entries(), *wrong_placeholders(), *unmarked_texts()]
    sys.exit("\n".join(problems) or None)
