"""Xendit as a real HTTP server: invoices, their list and expiry, refunds, disputes, webhooks.

    async with FakeXendit() as xendit:
        xendit.add_invoice(reference, 125_000)     # the platform makes none, so there is no route
        xendit.pay(reference)                      # or amount=…; xendit.end_page(reference)
        headers, body = xendit.webhook(reference)
        assert xendit.money(reference) == 125_000

It takes a second invoice under the same ``external_id``: nothing says that Xendit would refuse it.
"""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

from shared.kernel.json_codec import encode_json
from tests.support.fakes.fake_provider import FakeProvider, Json, Moved, ProviderCall, Refusal

SECRET_KEY = "xnd_development_kunci_uji"
CALLBACK_TOKEN = "token-uji"
_REFUND_REASONS = {"FRAUDULENT", "DUPLICATE", "REQUESTED_BY_CUSTOMER", "CANCELLATION", "OTHERS"}


@dataclass
class FakeInvoice:
    external_id: str
    amount: int
    body: Json
    id: str = field(default_factory=lambda: uuid4().hex[:24])
    status: str = "PENDING"
    paid: int | None = None
    paid_at: datetime | None = None


class FakeXendit(FakeProvider):
    def __init__(self, key: str = SECRET_KEY, token: str = CALLBACK_TOKEN) -> None:
        super().__init__(key)
        self.token = token
        self.invoices: dict[str, FakeInvoice] = {}
        self.refunds: dict[str, Json] = {}
        """By idempotency key, as they stand now."""
        self.refunds_take_time = False
        """Then they are PENDING until `end_refunds`."""
        self.names_refunded_invoices = True
        """Whether listed refunds have ``invoice_id``, which Xendit marks as to be deprecated."""
        self.filters_refunds = True
        """Whether the list of refunds still honours its ``invoice_id`` parameter."""
        self.max_refunds_per_page = 50
        self.invoice_fee: int | None = None
        """The ``fees_paid_amount`` of a paid invoice, which not every invoice has."""
        self.disputes: dict[str, Json] = {}
        """By reference."""
        self.may_read_disputes = True
        self._first_told: dict[str, Json] = {}

    # -- what the customer does -----------------------------------------------------------------

    def of(self, external_id: str) -> list[FakeInvoice]:
        return [each for each in self.invoices.values() if each.external_id == external_id]

    def pay(self, reference: str, amount: int | None = None) -> None:
        """Pay the newest invoice of this reference."""
        invoice = self.of(reference)[-1]
        invoice.paid_at = datetime.now(UTC)
        invoice.status = "PAID"
        invoice.paid = invoice.amount if amount is None else amount
        self.ledger.append(Moved(reference, "captured", invoice.paid, invoice.id))

    def pay_in_store(self, external_id: str, amount: int) -> None:
        """Another system of the shop makes an invoice in the same account, and it is paid."""
        self.add_invoice(external_id, amount)
        self.pay(external_id)

    def add_invoice(self, external_id: str, amount: int) -> FakeInvoice:
        invoice = FakeInvoice(external_id, amount, {"currency": "IDR", "invoice_duration": 3600})
        self.invoices[invoice.id] = invoice
        return invoice

    def dispute(self, reference: str, status: str, amount: int) -> tuple[dict[str, str], bytes]:
        """Raise or decide a dispute. Returns its webhook. The payment's own status stays."""
        terminal = f"{amount}.00" if status in ("WON", "LOST") else None
        dispute = self.disputes.setdefault(reference, {"id": f"mi-dspt-{uuid4()}"})
        dispute |= {
            "status": status,
            "currency": "IDR",
            "amount": {"initial": f"{amount}.00", "terminal": terminal},
            "reference_id": reference,
        }
        return self._signed({"event": f"dispute.{status.lower()}", **dispute})

    def refund_in_dashboard(self, reference: str, amount: int) -> tuple[dict[str, str], bytes]:
        """Refund under a ``reference_id`` of Xendit's own. Returns the webhook about it."""
        key = str(uuid4())
        invoice = self.of(reference)[-1]
        body = {"invoice_id": invoice.id, "reference_id": key, "amount": amount, "reason": "OTHERS"}
        return self._signed({"event": "refund.succeeded", "data": self._refund(key, body)})

    def end_page(self, reference: str) -> None:
        """Its time is over."""
        for invoice in self.of(reference):
            if invoice.status == "PENDING":
                invoice.status = "EXPIRED"

    def end_refunds(self, status: str = "SUCCEEDED", failure_code: str | None = None) -> None:
        """What became of those that were pending."""
        for refund in self.refunds.values():
            if refund["status"] == "PENDING":
                refund |= {"status": status, "failure_code": failure_code}
                if status == "SUCCEEDED":
                    self._send_back(refund)

    def webhook(self, reference: str, /, **changes: Any) -> tuple[dict[str, str], bytes]:
        """Headers and body of the webhook about the present state."""
        return self._signed(self._told(self.of(reference)[-1]) | changes)

    def _signed(self, body: Json) -> tuple[dict[str, str], bytes]:
        headers = {"content-type": "application/json", "x-callback-token": self.token}
        return headers, encode_json(body)

    # -- what the server does -------------------------------------------------------------------

    def unauthorized(self) -> tuple[int, Any]:
        return 401, {"error_code": "INVALID_API_KEY", "message": "API key is not valid"}

    async def answer(self, call: ProviderCall) -> tuple[int, Any]:
        match call.method, call.path.strip("/").split("/"):
            case "GET", ["v1", "disputes"]:
                return 200, self._list_disputes(call.query)
            case "GET", ["v2", "invoices"]:
                return 200, [self._told(each) for each in self.of(call.query["external_id"])]
            case "POST", ["invoices", wanted, "expire!"] if wanted in self.invoices:
                return 200, self._expire(self.invoices[wanted])
            case "GET", ["refunds"] if call.path == "/refunds":
                return 200, self._list_refunds(call.query)
            case "POST", ["refunds"]:
                return 200, self._refund(call.headers["idempotency-key"], call.json)
        raise Refusal(404, {"error_code": "INVOICE_NOT_FOUND_ERROR", "message": "not found"})

    def _list_disputes(self, query: Json) -> Json:
        if not self.may_read_disputes:
            raise Refusal(403, {"error_code": "RESTRICTED_ACCESS", "message": "restricted"})
        found = [each for name, each in self.disputes.items() if query.get("search", "") in name]
        return {"data": found, "pagination": {"next_cursor": None, "has_more": False}}

    def _expire(self, invoice: FakeInvoice) -> Json:
        if invoice.status != "PENDING":
            raise Refusal(400, {"error_code": "INVALID_INVOICE_STATUS", "message": invoice.status})
        invoice.status = "EXPIRED"
        return self._told(invoice)

    def _list_refunds(self, query: Json) -> Json:
        by = "payment_request_id" if "payment_request_id" in query else "invoice_id"
        wanted = query.get(by) if self.filters_refunds else None
        found = [dict(r) for r in self.refunds.values() if wanted in (None, r.get(by))]
        if "after_id" in query:
            found = found[[refund["id"] for refund in found].index(query["after_id"]) + 1 :]
        if not self.names_refunded_invoices:
            found = [refund | {"invoice_id": None} for refund in found]
        limit = min(int(query.get("limit", 10)), self.max_refunds_per_page)
        return {"data": found[:limit], "has_more": len(found) > limit}

    def _refund(self, key: str, body: Json) -> Json:
        if key in self._first_told:  # whatever became of it since
            return self._first_told[key]
        if body.get("reason") not in _REFUND_REASONS:
            raise Refusal(400, {"error_code": "API_VALIDATION_ERROR", "message": "reason"})
        if body["amount"] > self.money(self._reference_of_refund(body)):
            code = "MAXIMUM_REFUND_AMOUNT_REACHED"
            raise Refusal(400, {"error_code": code, "message": "too much"})
        refund = {"id": f"rfd-{uuid4()}", "status": "PENDING", "payment_id": "pay-1", **body}
        self.refunds[key] = refund
        if not self.refunds_take_time:
            self.end_refunds()
        self._first_told[key] = dict(refund)
        return self._first_told[key]

    def _reference_of_refund(self, body: Json) -> str:
        invoice = self.invoices.get(body["invoice_id"])
        if invoice is None or invoice.paid is None:
            raise Refusal(400, {"error_code": "INELIGIBLE_TRANSACTION", "message": "not paid"})
        return invoice.external_id

    def _send_back(self, refund: Json) -> None:
        invoice = self.invoices[refund["invoice_id"]]
        self.ledger.append(Moved(invoice.external_id, "refunded", refund["amount"], invoice.id))

    def _told(self, invoice: FakeInvoice) -> Json:
        now = datetime.now(UTC)
        ends_at = now + timedelta(seconds=invoice.body["invoice_duration"])
        told = {
            "id": invoice.id,
            "external_id": invoice.external_id,
            "user_id": "5781d19b2e2385880609791c",
            "status": invoice.status,
            "merchant_name": "Toko Uji",
            "amount": invoice.amount,
            "currency": invoice.body["currency"],
            "metadata": invoice.body.get("metadata"),
            "expiry_date": _time(ends_at),
            "invoice_url": f"{self.url}/web/{invoice.id}",
            "created": _time(now),
            "updated": _time(now),
        }
        if invoice.paid_at is not None:
            told |= {
                "paid_amount": invoice.paid,
                "paid_at": _time(invoice.paid_at),
                "payment_method": "BANK_TRANSFER",
                "payment_channel": "BCA",
            }
            if self.invoice_fee is not None:
                told["fees_paid_amount"] = self.invoice_fee
        return told


def _time(moment: datetime) -> str:
    return moment.strftime("%Y-%m-%dT%H:%M:%S.000Z")
