"""Midtrans as a real HTTP server: Snap pages, the Core API, notifications.

    async with FakeMidtrans() as midtrans:
        ... a shop with its server at midtrans.url and its key midtrans.key makes a page
        midtrans.choose(reference)                 # the customer picks a bank: status is no 404 now
        midtrans.pay(reference)                    # or amount=…, or becomes(reference, "deny")
        headers, body = midtrans.webhook(reference)
        assert midtrans.money(reference) == 125_000

        midtrans.pay(reference, method="dana")     # found by transaction id only
        await midtrans.notify(reference)           # POST to the URL that came with the page

It is as strict as Midtrans and has its habits: refusals inside HTTP 200, 407 for what was expired,
a page that ends without a word, no currency for cards, no refunds of bank transfers.
"""

import re
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta, timezone
from hashlib import sha512
from typing import Any
from uuid import uuid4

import httpx2

from shared.kernel.json_codec import encode_json
from tests.support.fakes.fake_provider import FakeProvider, Json, Moved, ProviderCall, Refusal
from tests.support.waiting import TIMEOUT_SECONDS

SERVER_KEY = "SB-Mid-server-kunci-uji"
JAKARTA = timezone(timedelta(hours=7))
_ORDER_ID = re.compile(r"[A-Za-z0-9_~.-]{1,50}")
_REFUND_KEY = re.compile(r"[A-Za-z0-9_-]+")
_START = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d \+0700")
_MOVED = {"settlement", "capture"}
_BANKS = {"bca", "bni", "bri", "danamon", "bsi", "seabank"}
_BY_TRANSACTION_ID_ONLY = {"dana", "danamon", "bsi", "seabank"}
"""DANA and the BI-SNAP methods."""
_MAX_NOTIFICATION_URLS = 3
_CHARGED_BANKS = {"bca", "bni", "bri", "permata"}
QR_STRING = "00020101021226620014COM.GO-JEK.WWW5204581253033605802ID6304ABCD"


@dataclass
class SnapPage:
    """One order_id: its page, and since a method was chosen its latest transaction."""

    order_id: str
    amount: int
    body: Json
    notification_urls: list[str] = field(default_factory=list)
    token: str = field(default_factory=lambda: str(uuid4()))
    is_cancelled: bool = False
    status: str | None = None
    """``None`` while the customer only looks."""
    fraud: str = "accept"
    method: str = "qris"
    fee: int = 0
    """Paid by the customer on top of ``amount``."""
    transaction_id: str = field(default_factory=lambda: str(uuid4()))
    refunds: dict[str, int] = field(default_factory=dict)

    @property
    def status_code(self) -> str:
        return {"pending": "201", "deny": "202", "failure": "202", "expire": "407"}.get(
            self.status or "", "200"
        )


class FakeMidtrans(FakeProvider):
    def __init__(self, key: str = SERVER_KEY) -> None:
        super().__init__(key)
        self.pages: dict[str, SnapPage] = {}
        self.earlier_tries: list[SnapPage] = []
        """Transactions that failed before the customer chose another method."""
        self.dashboard_url: str | None = None
        """The notification URL of the account."""
        self.hides_order_id = False
        """The status of a DANA or BI-SNAP payment has its transaction id in ``order_id``."""
        self.status_changes: Json = {}
        """Laid over every status answer; a field that is ``None`` is left out."""
        self.has_core_api = True
        """A live account has to ask Midtrans to activate charges."""
        self.banks_down: set[str] = set()
        """Banks, such as ``bca``, that allot no virtual account; or ``qris``."""

    # -- what the customer and the banks do -----------------------------------------------------

    def choose(self, order_id: str, method: str = "bca", *, fee: int = 0) -> None:
        """Pick a way to pay. After a failed try that begins a new transaction."""
        page = self.pages[order_id]
        assert not page.is_cancelled, "the page was cancelled: nobody can pay on it"
        offered = page.body.get("enabled_payments")
        if offered and method in _BY_TRANSACTION_ID_ONLY:
            assert {method, f"{method}_va"} & {*offered}, "the page does not offer this method"
        if page.status in ("deny", "failure"):
            self.earlier_tries.append(replace(page))
            page.transaction_id = str(uuid4())
        page.status = "pending"
        page.method = method
        page.fee = fee

    def pay(
        self, reference: str, amount: int | None = None, *, method: str = "qris", fee: int = 0
    ) -> None:
        """Pay, with ``method`` unless one was chosen, and let the money arrive."""
        page = self.pages[reference]
        if page.status in (None, "deny", "failure"):
            self.choose(reference, method, fee=fee)
        page.amount = page.amount if amount is None else amount
        self.becomes(reference, "settlement")

    def becomes(self, order_id: str, status: str, *, fraud: str = "accept") -> None:
        """Any change: ``deny``, ``settlement``, ``deny`` after it (the bank took it back), …"""
        page = self.pages[order_id]
        before = page.status
        page.status = status
        page.fraud = fraud
        if status in _MOVED and fraud == "accept" and before not in _MOVED:
            self._move(page, "captured", page.amount)
        if before in _MOVED and status in ("deny", "failure"):
            self._move(page, "refunded", page.amount)

    def refund_in_dashboard(self, order_id: str, amount: int) -> None:
        self._refund(self.pages[order_id], {"refund_key": uuid4().hex, "amount": amount})

    def end_page(self, reference: str) -> None:
        """The page's time is over; nobody is told, and nobody could have chosen a method."""
        page = self.pages[reference]
        if page.status == "pending":
            page.status = "expire"

    def webhook(self, reference: str, /, **changes: Any) -> tuple[dict[str, str], bytes]:
        """Headers and body of the notification about the present state, signed."""
        page = self.pages[reference]
        body = self._told(page) | {"status_message": "midtrans payment notification"} | changes
        signed = "".join(str(body.get(n, "")) for n in ("order_id", "status_code", "gross_amount"))
        body.setdefault("signature_key", sha512((signed + self.key).encode()).hexdigest())
        return {"content-type": "application/json", "user-agent": "Veritrans"}, encode_json(body)

    async def notify(self, reference: str, /, **changes: Any) -> list[int]:
        """POST the notification to the payment's URLs. Returns the status of each response."""
        headers, body = self.webhook(reference, **changes)
        async with httpx2.AsyncClient(trust_env=False, timeout=TIMEOUT_SECONDS) as client:
            return [
                (await client.post(url, headers=headers, content=body)).status_code
                for url in self.pages[reference].notification_urls
            ]

    # -- what the server does -------------------------------------------------------------------

    def authorization(self, call: ProviderCall) -> str:
        is_page_cancellation = call.path.startswith("/snap/") and call.path.endswith("/cancel")
        return self.key if is_page_cancellation else super().authorization(call)

    def unauthorized(self) -> tuple[int, Any]:
        return 401, {"error_messages": ["Access denied due to unauthorized transaction"]}

    async def answer(self, call: ProviderCall) -> tuple[int, Any]:
        match call.method, call.path.strip("/").split("/"):
            case "POST", ["snap", "v1", "transactions"]:
                return 201, self._create(call)
            case "POST", ["snap", "v1", "transactions", token, "cancel"]:
                return 200, self._cancel_page(token)
            case "POST", ["v2", "charge"]:
                return 200, self._charge(call)
            case "GET", ["v2", wanted, "status"]:
                return 200, self._status(self._find(wanted))
            case "POST", ["v2", wanted, "refund"]:
                return 200, self._refund(self._find(wanted), call.json)
            case "POST", ["v2", wanted, "cancel" | "expire" as how]:
                return 200, self._end(self._find(wanted), how)
        raise Refusal(404, {"error_messages": ["no such path"]})

    def _create(self, call: ProviderCall) -> Json:
        body = call.json
        details = body["transaction_details"]
        order_id = details["order_id"]
        amount = details["gross_amount"]
        problems = [message for message, holds in _rules(body, call.size) if not holds]
        known = self.pages.get(order_id)
        if known is not None and known.status is not None:
            problems.append("transaction_details.order_id sudah digunakan")
        if problems:
            raise Refusal(400, {"error_messages": problems})
        page = self.pages[order_id] = SnapPage(order_id, amount, body, self._urls(call))
        link = f"{self.url}/snap/v4/redirection/{page.token}"
        return {"token": page.token, "redirect_url": link}

    def _charge(self, call: ProviderCall) -> Json:
        body = call.json
        kind = call.json["payment_type"]
        order_id, amount = (body["transaction_details"][n] for n in ("order_id", "gross_amount"))
        method = body["bank_transfer"]["bank"] if kind == "bank_transfer" else kind
        bill = body.get("echannel", {})
        is_valid = (
            all(holds for _, holds in _rules(body, call.size))
            and _START.fullmatch(body["custom_expiry"]["order_time"])
            and method in {"qris", "echannel", *_CHARGED_BANKS}
            and (kind != "echannel" or (len(bill["bill_info1"]) <= 10 and bill["bill_info2"]))
        )
        is_up = method.replace("echannel", "mandiri") not in self.banks_down
        for code, message, holds in (
            ("402", "Payment channel is not activated.", self.has_core_api),
            ("400", "One or more parameters in the payload is invalid.", is_valid),
            ("406", "Duplicate order ID.", order_id not in self.pages),
            ("505", "Unable to create va_number for this transaction.", is_up),
        ):
            if not holds:
                raise Refusal(200, {"status_code": code, "status_message": message})
        page = self.pages[order_id] = SnapPage(order_id, amount, body, self._urls(call))
        self.choose(order_id, method)
        return self._told(page) | ({"qr_string": QR_STRING} if kind == "qris" else {})

    def _urls(self, call: ProviderCall) -> list[str]:
        override, append = (
            [url for url in call.headers.get(f"x-{how}-notification", "").split(",") if url]
            for how in ("override", "append")
        )
        if len(override or append) > _MAX_NOTIFICATION_URLS:
            raise Refusal(400, {"error_messages": ["too many notification URLs"]})
        return override or [*filter(None, [self.dashboard_url]), *append]

    def _cancel_page(self, token: str) -> Json:
        # The documentation has these bodies without their HTTP statuses.
        page = next((each for each in self.pages.values() if each.token == token), None)
        if page is None:
            raise Refusal(404, {"error_messages": ["token not found"]})
        if page.is_cancelled:
            raise Refusal(409, {"error_messages": ["token already canceled"]})
        if page.status not in (None, "deny", "failure", "expire", "cancel"):
            raise Refusal(409, {"error_messages": ["Transaction is on progress"]})
        page.is_cancelled = True
        return {"canceled_at": datetime.now(UTC).isoformat()}

    def _find(self, wanted: str) -> SnapPage:
        for page in (*self.pages.values(), *reversed(self.earlier_tries)):
            by_order_id = page.order_id == wanted and page.method not in _BY_TRANSACTION_ID_ONLY
            if page.status is not None and (by_order_id or page.transaction_id == wanted):
                return page
        message = "Transaction doesn't exist."
        raise Refusal(200, {"status_code": "404", "status_message": message, "id": "x"})

    def _status(self, page: SnapPage) -> Json:
        told = self._told(page)
        if self.hides_order_id and page.method in _BY_TRANSACTION_ID_ONLY:
            told["order_id"] = page.transaction_id
        return {k: v for k, v in (told | self.status_changes).items() if v is not None}

    def _end(self, page: SnapPage, how: str) -> Json:
        if page.status != "pending":
            message = "Merchant cannot modify the status of the transaction"
            raise Refusal(200, {"status_code": "412", "status_message": message})
        page.status = how
        return self._told(page) | ({"status_code": "407"} if how == "expire" else {})

    def _refund(self, page: SnapPage, body: Json) -> Json:
        if not _REFUND_KEY.fullmatch(body["refund_key"]):
            raise Refusal(200, {"status_code": "400", "status_message": "refund_key is invalid"})
        if page.method in _BANKS:
            message = "Payment Provider doesn't allow refund"
            raise Refusal(200, {"status_code": "412", "status_message": message})
        left = page.amount + page.fee - sum(page.refunds.values())
        if body["refund_key"] not in page.refunds:
            if page.status not in ("settlement", "partial_refund") or body["amount"] > left:
                message = "Transaction status cannot be updated."
                raise Refusal(200, {"status_code": "412", "status_message": message})
            page.refunds[body["refund_key"]] = body["amount"]
            self._move(page, "refunded", min(body["amount"], self.money(page.order_id)))
            page.status = "refund" if body["amount"] == left else "partial_refund"
        return self._told(page)

    def _told(self, page: SnapPage) -> Json:
        now = datetime.now(UTC).astimezone(JAKARTA).strftime("%Y-%m-%d %H:%M:%S")
        told: Json = {
            "transaction_time": now,
            "transaction_status": page.status,
            "transaction_id": page.transaction_id,
            "status_message": "Success, transaction is found",
            "status_code": page.status_code,
            "payment_type": page.method,
            "order_id": page.order_id,
            "merchant_id": "G141532850",
            "gross_amount": f"{page.amount + page.fee}.00",
            "fraud_status": page.fraud,
            **{name: value for name, value in page.body.items() if name.startswith("custom_field")},
        }
        if page.method != "credit_card":
            told["currency"] = "IDR"
        if page.method in _BANKS:
            told["payment_type"] = "bank_transfer"
            told["va_numbers"] = [{"bank": page.method, "va_number": "91019021579"}]
        if page.method == "permata":
            told |= {"payment_type": "bank_transfer", "permata_va_number": "8562000087926752"}
        if page.method == "echannel":
            told |= {"bill_key": "778347787706", "biller_code": "70012"}
        if page.fee:
            breakdown = {
                "original_amount": str(page.amount),
                "gross_amount": str(page.amount + page.fee),
                "customer_imposed_payment_fee": str(page.fee),
            }
            told["metadata"] = {"extra_info": {"gross_amount_info": breakdown}}
        if page.status == "settlement":
            told["settlement_time"] = now
        if page.refunds:
            told["refund_amount"] = f"{sum(page.refunds.values())}.00"
        return told

    def _move(self, page: SnapPage, kind: Any, amount: int) -> None:
        """The ledger holds the shop's money: a customer's fee stays with Midtrans."""
        self.ledger.append(Moved(page.order_id, kind, amount, page.transaction_id))


def _rules(body: Json, size: int) -> list[tuple[str, bool]]:
    details = body["transaction_details"]
    lines = body.get("item_details")
    amount = details["gross_amount"]
    page = body.get("page_expiry", {"duration": 24 * 60})
    sums = not lines or sum(line["price"] * line["quantity"] for line in lines) == amount
    named = all(line["name"] and len(line["name"]) <= 50 for line in lines or ())
    expiry = body.get("expiry")
    begins = not expiry or bool(_START.fullmatch(expiry["start_time"]))
    return [
        ("transaction_details.order_id is invalid", bool(_ORDER_ID.fullmatch(details["order_id"]))),
        ("transaction_details.gross_amount is not an integer", type(amount) is int and amount > 0),
        ("transaction_details.gross_amount is not equal to the sum of item_details", sums),
        ("item_details name is required, at most 50 characters", named),
        ("expiry.start_time is invalid", begins),
        ("page_expiry.duration is out of range", 5 <= page["duration"] <= 7 * 24 * 60),
        ("the request is too large", size <= 16_000),
    ]
