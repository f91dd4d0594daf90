"""Choose a page's language: ``?lang=``, then the cookie that remembers it, then the browser's."""

import re
from typing import Final

from starlette.datastructures import MutableHeaders
from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.i18n.translations import use_language

COOKIE: Final = "language"
_COOKIE_SECONDS: Final = 365 * 24 * 3600
_RANGE: Final = re.compile(
    r"\s*([a-z]+)[a-z0-9-]*\s*(?:;\s*q=([01](?:\.\d{0,3})?))?\s*", re.IGNORECASE
)
_LANGUAGES: Final = {language.value: language for language in Language}


def preferred_language(accept_language: str) -> Language:
    """Return the supported language that the header ranks highest; English if it names none."""
    ranked = [
        (float(match[2] or 1), _LANGUAGES[match[1].lower()])
        for part in accept_language.split(",")
        if (match := _RANGE.fullmatch(part)) and match[1].lower() in _LANGUAGES
    ]
    weight, language = max(ranked, key=lambda each: each[0], default=(0, Language.ENGLISH))
    return language if weight else Language.ENGLISH


def language_of(connection: HTTPConnection) -> Language:
    """Return the language for a visitor who has not set one in their account."""
    chosen = connection.query_params.get("lang") or connection.cookies.get(COOKIE, "")
    header = connection.headers.get("accept-language", "")
    return _LANGUAGES.get(chosen) or preferred_language(header)


class PageLanguage:
    """ASGI middleware that sets the language of every request outside the REST API."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["path"].startswith("/v1/"):
            await self._app(scope, receive, send)
            return
        connection = HTTPConnection(scope)
        chosen = _LANGUAGES.get(connection.query_params.get("lang", ""))

        async def remember(message: Message) -> None:
            if chosen and message["type"] == "http.response.start":
                cookie = f"{COOKIE}={chosen}; Max-Age={_COOKIE_SECONDS}; Path=/; SameSite=Lax"
                MutableHeaders(scope=message).append("set-cookie", cookie)
            await send(message)

        with use_language(language_of(connection)):
            await self._app(scope, receive, remember)
