"""Moota's API, version 2: https://moota.gitbook.io/technical-docs.

Moota adds a ``bank`` object to each line, with the owner's banking user name and session. No
response or webhook body may therefore leave this module, also not in an error or a log line.
"""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, Final, NamedTuple, Self
from urllib.parse import quote, urlencode
from zoneinfo import ZoneInfo

import structlog

from commerce_agent.application.ports.bank_feeds import (
    BadFeedWebhook,
    FeedBank,
    FeedLines,
    FeedOutOfPoints,
    FeedRequestRefused,
    FeedTokenRefused,
    FeedUnavailable,
)
from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderUnavailable
from commerce_agent.domain.services.bank_lines.dating import POSTING_DELAY
from commerce_agent.domain.value_objects.bank_readings import (
    BadBankLine,
    BankReading,
    IncomingLine,
    LineSource,
)
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp, ProviderResponse
from shared.config.settings import PlatformSettings
from shared.security.signatures import hmac_sha256_matches

log = structlog.get_logger()

MOOTA_URL: Final = "https://app.moota.co"
_ZONE: Final = ZoneInfo("Asia/Jakarta")
_WEBHOOKS: Final = "/integration/webhook"
_PAGE_SIZE: Final = 100
_MAX_PAGES: Final = 200
_MAX_AGE: Final = timedelta(days=3650)
_UNSETTLED: Final = ("in_queue", "in_progress", "login_retry")
"""While a bank has one of these, its ``last_update`` may be that of an unfinished reading."""
_SIGNS: Final = {"CR": 1, "DB": -1}
_ID: Final = re.compile(r"[\w-]{1,100}", re.ASCII)
_ZERO: Final = re.compile(r"0(\.0+)?")
_POINTS: Final = re.compile(r"\bpoin", re.IGNORECASE)
_UNREADABLE: Final = (KeyError, TypeError, ValueError, ArithmeticError, BadBankLine)


class _Listing(NamedTuple):
    items: list[Any]
    total: int


class _Mutation(NamedTuple):
    line: IncomingLine
    stored_at: str
    """When Moota stored it, as text that sorts by time."""


@dataclass(frozen=True, slots=True)
class MootaClient:
    """Implements `FeedClient` for all shops."""

    http: ProviderHttp
    base_url: str

    @classmethod
    def of(cls, settings: PlatformSettings) -> Self:
        url = settings.payments.moota_server_url or MOOTA_URL
        return cls(ProviderHttp(settings.payment_hosts), url)

    async def aclose(self) -> None:
        await self.http.aclose()

    async def banks(self, token: str) -> list[FeedBank]:
        listing = await self._list_banks(token)
        try:
            return [_bank(item) for item in listing.items if not _is_sandbox(item)]
        except _UNREADABLE:
            raise FeedUnavailable from None

    async def lines(
        self, token: str, bank: FeedBank, *, first_day: date, at: datetime
    ) -> FeedLines:
        today = at.astimezone(_ZONE).date()
        span = {"start_date": str(first_day), "end_date": str(today + POSTING_DELAY)}
        listing = await self._list(token, "/mutation", bank=bank.id, **span)

        # A line that arrives between two pages moves the others, so one can be repeated or missed.
        items = [item for item in listing.items if isinstance(item, dict)]
        distinct = {str(item.get("mutation_id")): item for item in reversed(items)}
        own = [item for item in distinct.values() if item.get("bank_id", bank.id) == bank.id]
        lines = _lines(own, today)
        movements = [item for item in own if not _ZERO.fullmatch(str(item.get("amount")))]
        # If none can be read, Moota has changed its format, and the owner must learn of it.
        if movements and not lines:
            raise FeedUnavailable
        return FeedLines(
            lines,
            is_complete=len(distinct) >= listing.total,
            has_unreadable_line=len(lines) < len(movements) or len(items) < len(listing.items),
        )

    async def refresh(self, token: str, bank: FeedBank) -> None:
        try:
            await self._change(token, "POST", f"/bank/{quote(bank.id, safe='')}/refresh")
        except FeedUnavailable as error:
            if error.data.get("status") == 429:  # asked too often, which is no outage
                raise FeedRequestRefused(status=429) from error
            raise

    async def set_webhook(self, token: str, url: str, secret: str | None) -> None:
        listing = await self._list(token, _WEBHOOKS, url=url)
        for item in listing.items:
            if isinstance(item, dict) and item.get("url") == url:
                webhook_id = quote(str(item.get("webhook_id")), safe="")
                await self._change(token, "DELETE", f"{_WEBHOOKS}/{webhook_id}")
        if secret is None:
            return

        webhook = {
            "url": url,
            "secret_token": secret,
            "bank_account_id": "",  # all accounts
            "kinds": "both",
            "start_unique_code": 0,
            "end_unique_code": 999,
        }
        await self._change(token, "POST", _WEBHOOKS, webhook)

    def is_genuine(self, secret: str, body: bytes, signature: str | None) -> bool:
        return hmac_sha256_matches(secret, body, signature)

    def parse_webhook(self, body: bytes, *, at: datetime) -> list[BankReading]:
        try:
            items = json.loads(body, parse_float=str, parse_int=str, parse_constant=str)
        except ValueError, RecursionError:
            items = None  # the error would hold the body
        if not isinstance(items, list):
            raise BadFeedWebhook

        by_account = defaultdict(list)
        for item in items:
            if isinstance(item, dict) and not _is_sandbox(item.get("bank")):
                by_account[_account_number(item)].append(item)
        today = at.astimezone(_ZONE).date()
        return [
            BankReading(source=LineSource.FEED, lines=_lines(own, today), account_number=number)
            for number, own in by_account.items()
        ]

    async def _list_banks(self, token: str) -> _Listing:
        """Ask at the documented path, or else at the one that Moota's own plugin uses."""
        try:
            return await self._list(token, "/bank")
        except FeedUnavailable as error:
            if error.data.get("status") not in (404, 410):
                raise
        return await self._list(token, "/accounts")

    async def _list(self, token: str, path: str, **filters: str) -> _Listing:
        items: list[Any] = []
        total = 0
        for page in range(1, _MAX_PAGES + 1):
            query = urlencode({**filters, "page": page, "per_page": _PAGE_SIZE})
            response = await self._request(token, "GET", f"{path}?{query}")
            data = response.body.get("data")
            if response.status != 200 or not isinstance(data, list):
                raise FeedUnavailable(status=response.status)

            items += data
            total = _count(response.body.get("total"))
            if not data or page >= _count(response.body.get("last_page")):
                break
        return _Listing(items, total)

    async def _change(self, token: str, method: str, path: str, body: object = None) -> None:
        try:
            response = await self._request(token, method, path, body)
        except FeedTokenRefused as error:  # a token may be allowed to read only
            raise FeedRequestRefused(status=error.data["status"]) from error
        # Moota has no error codes, and refuses for other reasons with the same status.
        if response.status == 422 and _POINTS.search(str(response.body)):
            raise FeedOutOfPoints(status=422)
        # Only the status counts: the documented response to a new webhook has `"status": false`.
        if response.status >= 400:
            raise FeedRequestRefused(status=response.status)

    async def _request(
        self, token: str, method: str, path: str, body: object = None
    ) -> ProviderResponse:
        url = f"{self.base_url}/api/v2{path}"
        headers = {"authorization": f"Bearer {token}"}
        try:
            return await self.http.ask(method, url, key="", json=body, headers=headers)
        except AccountRefused as error:
            raise FeedTokenRefused(field="token", **error.data) from error
        except ProviderUnavailable as error:
            raise FeedUnavailable(**error.data) from None  # its cause may hold the body


def _bank(item: Mapping[str, Any]) -> FeedBank:
    is_active = _is_set(item["is_active"])
    is_unsettled = any(_is_set(item.get(flag)) for flag in _UNSETTLED)
    return FeedBank(
        id=str(item["bank_id"]),
        number=_digits(item["account_number"]),
        is_active=is_active,
        read_at=_time(item.get("last_update")) if is_active and not is_unsettled else None,
    )


def _lines(items: Iterable[Mapping[str, Any]], today: date) -> Sequence[IncomingLine]:
    """Read one account's items, oldest first. An unreadable one does not hold up the others."""
    mutations = []
    for item in items:
        try:
            mutations.append(_Mutation(_line(item, today), str(item.get("created_at"))))
        except _UNREADABLE as error:
            log.warning("moota_line_unreadable", error=type(error).__name__)
    mutations.sort(key=lambda mutation: (mutation.line.day or date.max, mutation.stored_at))

    # Some banks have no running balance. Moota then gives all lines of a reading the account's.
    lines = [mutation.line for mutation in mutations]
    balances = Counter(line.balance for line in lines)
    return [line if balances[line.balance] == 1 else replace(line, balance=None) for line in lines]


def _line(item: Mapping[str, Any], today: date) -> IncomingLine:
    """Read a mutation. Its time is left out, because it may be midnight or that of the reading."""
    day = datetime.fromisoformat(item["date"]).date()
    amount = Decimal(str(item["amount"]))
    if today - day > _MAX_AGE or amount < 0 or not _ID.fullmatch(item["mutation_id"]):
        raise ValueError("not a possible mutation")

    line = IncomingLine(
        amount=amount * _SIGNS[item["type"]],
        text=str(item.get("description") or ""),
        day=day if day <= today else None,
        source_id=item["mutation_id"],
    )
    try:
        return replace(line, balance=Decimal(str(item["balance"])) or None)  # zero if it is unknown
    except _UNREADABLE:
        return line


def _account_number(item: Mapping[str, Any]) -> str:
    bank = item.get("bank")
    of_bank = bank.get("account_number") if isinstance(bank, dict) else None
    return _digits(item.get("account_number") or of_bank)


def _is_sandbox(bank: object) -> bool:
    return isinstance(bank, dict) and "sandbox" in str(bank.get("bank_type")).lower()


def _is_set(flag: object) -> bool:
    """Read a boolean or a count. Numbers are parsed as text."""
    return flag not in (None, False, "", "0")


def _digits(number: object) -> str:
    return re.sub(r"[^0-9]", "", number) if isinstance(number, str) else ""


def _count(number: object) -> int:
    return int(number) if isinstance(number, str) and number.isdecimal() else 0


def _time(text: Any) -> datetime | None:
    try:
        moment = datetime.fromisoformat(text)
    except TypeError, ValueError:
        return None
    return moment if moment.tzinfo else moment.replace(tzinfo=_ZONE)
