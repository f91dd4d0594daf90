"""Moota as a real HTTP server: accounts, their lines, refreshing and webhooks.

It follows https://moota.gitbook.io/technical-docs and the samples of Moota's PHP SDK.

    async with FakeMoota() as moota:
        moota.transfer(112_037)                 # the bank has it, and Moota does not know yet
        lines = moota.read_bank()               # what Moota does every 15 minutes
        url, headers, body = moota.webhook(lines)

Where the documentation is silent, the fake takes the worse case: every date is midnight, and a
page is shorter than was asked for.
"""

import hashlib
import hmac
import json
import math
import secrets
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from zoneinfo import ZoneInfo

from tests.support.fakes.fake_provider import FakeServer, Refusal

TOKEN = "eyJ0eXAiOiJKV1QifQ." + "token-uji-" * 100
"""As long as the JWT that Moota gives."""
NUMBER = "1234567890"
USERNAME = "sekarayu1990"
SESSION = "sesi-bank-rahasia"
"""The details of the banking sign-in that Moota adds to every line."""
WIB = ZoneInfo("Asia/Jakarta")
_MAX_PAGE_SIZE = 10
_NOT_FOUND = {"error": True, "message": "Data tidak ditemukan"}


def _new_id():
    return secrets.token_hex(6)


@dataclass
class Bank:
    number: str
    bank_type: str = "bca"
    id: str = field(default_factory=_new_id)
    balance: Decimal = Decimal(1_000_000)
    is_active: bool = True
    in_progress: bool = False
    login_retry: int = 0
    read_at: datetime = field(default_factory=lambda: datetime.now(UTC) - timedelta(minutes=7))
    unread: list = field(default_factory=list)
    lines: list = field(default_factory=list)

    def shown(self):
        return {
            "corporate_id": None,
            "username": USERNAME,
            "atas_nama": "Sekar Ayu",
            "balance": f"{self.balance:.2f}",
            "account_number": self.number,
            "bank_type": self.bank_type,
            "login_retry": self.login_retry,
            "meta": {"session_id": SESSION},
            "interval_refresh": 15,
            "is_active": self.is_active,
            "in_queue": 0,
            "in_progress": int(self.in_progress),
            "token": self.id,
            "bank_id": self.id,
            "label": self.bank_type.upper(),
            "last_update": f"{self.read_at:%Y-%m-%dT%H:%M:%S.%f}Z",
        }


class FakeMoota(FakeServer):
    def __init__(self, key=TOKEN):
        super().__init__(key)
        self.reset()

    def reset(self):
        self.banks = {NUMBER: Bank(NUMBER)}
        self.webhooks = []
        self.has_points = True
        self.is_read_only = False
        """The token has only the scopes ``bank_read`` and ``mutation_read``."""

    def add_bank(self, number, **fields):
        self.banks[number] = Bank(number, **fields)

    def transfer(self, amount, text="TRSF E-BANKING CR SARI", *, number=NUMBER):
        """Move money at the bank. A negative amount leaves the account."""
        self.banks[number].unread.append((Decimal(amount), text))

    def read_bank(self, number=NUMBER):
        """Sign in at the bank, and return the new lines."""
        bank = self.banks[number]
        bank.read_at = datetime.now(UTC)
        local = bank.read_at.astimezone(WIB)
        new = []
        for amount, text in bank.unread:
            bank.balance += amount
            line_id = _new_id()
            line = {
                "account_number": number,
                "date": f"{local:%Y-%m-%d} 00:00:00",
                "description": text,
                "amount": f"{abs(amount):.2f}",
                "type": "CR" if amount > 0 else "DB",
                "note": "",
                "balance": f"{bank.balance:.2f}",
                "created_at": f"{local:%Y-%m-%d %H:%M:%S}",
                "updated_at": f"{local:%Y-%m-%d %H:%M:%S}",
                "mutation_id": line_id,
                "token": line_id,
                "bank_id": bank.id,
                "taggings": [],
                "bank": bank.shown(),
            }
            new.append(line)
        bank.unread = []
        bank.lines += new
        return new

    def webhook(self, lines):
        """Return the address, headers and body with which the only webhook reports these lines."""
        [webhook] = self.webhooks
        first = int(webhook["start_unique_code"])
        last = int(webhook["end_unique_code"])
        kinds = {"credit": ("CR",), "debit": ("DB",), "both": ("CR", "DB")}[webhook["kinds"]]
        items = [
            line | {"amount": _number(line["amount"]), "balance": _number(line["balance"])}
            for line in lines
            if line["type"] in kinds and first <= int(Decimal(line["amount"])) % 1000 <= last
        ]
        body = json.dumps(items).encode()
        return webhook["url"], signed(webhook["secret_token"], body), body

    def authorization(self, call):
        return f"Bearer {self.key}"

    def unauthorized(self):
        return 401, {"error": "Unauthenticated."}

    async def answer(self, call):
        path = call.path.removeprefix("/api/v2/").split("/")
        if self.is_read_only and (call.method != "GET" or path[0] not in ("bank", "mutation")):
            raise Refusal(403, {"message": "Invalid scope(s) provided."})
        match call.method, path:
            case "GET", ["bank" | "accounts"]:
                return 200, _page([bank.shown() for bank in self.banks.values()], call.query)
            case "POST", ["bank", bank_id, "refresh"]:
                return 200, self._refresh(bank_id)
            case "GET", ["mutation"]:
                return 200, _page(self._mutations(call.query), call.query)
            case "GET", ["integration", "webhook"]:
                found = [hook for hook in self.webhooks if call.query.get("url", "") in hook["url"]]
                return 200, _page(found, call.query)
            case "POST", ["integration", "webhook"]:
                return 200, self._add_webhook(call.json)
            case "DELETE", ["integration", "webhook", webhook_id]:
                self.webhooks.remove(_one(self.webhooks, lambda h: h["webhook_id"] == webhook_id))
                return 200, {"message": "OK"}
        raise Refusal(404, _NOT_FOUND)

    def _refresh(self, bank_id):
        bank = _one(self.banks.values(), lambda bank: bank.id == bank_id)
        if not self.has_points:
            raise Refusal(422, {"message": "Saldo poin Anda tidak mencukupi."})
        self.read_bank(bank.number)
        return {"message": "OK"}

    def _mutations(self, query):
        try:
            first = date.fromisoformat(query.get("start_date", str(date.min)))
            last = date.fromisoformat(query.get("end_date", str(date.max)))
        except ValueError:
            raise _invalid("start_date") from None
        return [
            line
            for bank in self.banks.values()
            if query.get("bank", bank.id) == bank.id
            for line in reversed(bank.lines)
            if str(first) <= line["date"][:10] <= str(last)
            and query.get("type", line["type"]) == line["type"]
        ]

    def _add_webhook(self, body):
        codes = ("start_unique_code", "end_unique_code")
        checks = {
            "url": str(body.get("url")).startswith(("http://", "https://")),
            "secret_token": bool(body.get("secret_token")),
            "kinds": body.get("kinds") in ("credit", "debit", "both"),
            "bank_account_id": body.get("bank_account_id", "")
            in ("", *(bank.id for bank in self.banks.values())),
            **{code: isinstance(body.get(code), int) for code in codes},
        }
        if wrong := [name for name, is_valid in checks.items() if not is_valid]:
            raise _invalid(*wrong)
        stored = {code: str(body[code]) for code in codes} | {"webhook_id": _new_id()}
        self.webhooks.append(body | stored)
        return {"status": False, "message": "OK"}


def signed(secret, body):
    signature = hmac.new(secret.encode(), body, hashlib.sha256).hexdigest()
    return {"content-type": "application/json", "signature": signature}


def _number(text):
    return int(Decimal(text)) if text.endswith(".00") else float(text)


def _one(items, is_wanted):
    for item in filter(is_wanted, items):
        return item
    raise Refusal(404, _NOT_FOUND)


def _invalid(*fields):
    errors = {name: [f"The selected {name} is invalid."] for name in fields}
    return Refusal(422, {"message": "The given data was invalid.", "errors": errors})


def _page(items, query):
    size = min(int(query.get("per_page", _MAX_PAGE_SIZE)), _MAX_PAGE_SIZE)
    page = int(query.get("page", 1))
    return {
        "current_page": page,
        "data": items[(page - 1) * size : page * size],
        "last_page": max(math.ceil(len(items) / size), 1),
        "per_page": size,
        "total": len(items),
    }
