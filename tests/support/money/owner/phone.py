"""The console's buttons and forms, used over HTTP as a browser would, with the taps counted."""

import json
from collections import defaultdict

from selectolax.lexbor import LexborHTMLParser

_MAX_QUESTIONS = 3


def label_of(node):
    return " ".join(node.text().split())


class Phone:
    def __init__(self, http, headers, log):
        self.http = http
        self.headers = headers
        self.log = log
        self.taps = 0

    async def open(self, url):
        response = await self.http.get(url, headers=self.headers)
        assert response.status_code == 200, response.text
        return LexborHTMLParser(response.text)

    async def tap(self, button):
        """Tap a button, and return the dialog that it opens, if any."""
        self.taps += 1
        self.log(f"taps {label_of(button)!r}")
        if url := button.attrs.get("hx-get"):
            return await self.open(url)
        values = _values_around(button) | json.loads(button.attrs.get("hx-vals") or "{}")
        response = await self._post(button.attrs["hx-post"], values)
        assert response.is_success, response.text
        return None

    async def submit(self, dialog, button=None, **entered):
        """Send a dialog's form with each question's default answer, and return the response."""
        form = dialog.css_first("form")
        values = values_of(form) | entered
        if button:
            values[button.attrs["name"]] = button.attrs["value"]
        self.taps += len(entered) + 1
        for _ in range(_MAX_QUESTIONS):
            response = await self._post(form.attrs["hx-post"], values)
            answer = self._first_answer(response)
            if answer is None:
                return response
            values |= answer
        raise AssertionError(f"the form keeps asking: {response.text}")

    def _first_answer(self, response):
        if response.is_error and response.json()["code"] == "question":
            self.taps += 1
            self.log(f"agrees to {response.json()['detail']!r}")
            return {"agreed": response.json()["detail"]}
        question = LexborHTMLParser(response.text)
        first = question.css_first(".question [checked]") or question.css_first(
            ".question [type=radio]"
        )
        if first is None:
            return None
        self.taps += 2
        self.log(f"answers {label_of(question.css_first('legend'))!r} with {first.attrs['value']}")
        first.attrs["checked"] = ""
        return values_of(question)

    def _post(self, url, values):
        return self.http.post(url, data=values, headers=self.headers)


def _values_around(button):
    """Return the values of the form that a button stands in, which are posted with it."""
    node = button
    while node is not None and node.tag != "form":
        node = node.parent
    return values_of(node) if node else {}


def values_of(form):
    values = defaultdict(list)
    for field in form.css("input[name]"):
        if field.attrs.get("type") not in ("radio", "checkbox") or "checked" in field.attrs:
            values[field.attrs["name"]].append(field.attrs.get("value") or "")
    for field in form.css("select[name]"):
        chosen = field.css_first("option[selected]") or field.css_first("option")
        values[field.attrs["name"]].append(chosen.attrs["value"] or "")
    return dict(values)
