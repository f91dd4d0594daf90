"""Xendit's current API as a real HTTP server: payment sessions and v3 payment requests.

    async with FakeXenditPayments() as xendit:
        ... a shop makes a session (a link) or a payment request (a QRIS code, a virtual account)
        xendit.choose(reference, "BCA_VIRTUAL_ACCOUNT")   # on a session's page; optional
        xendit.pay(reference)
        headers, body = xendit.webhook(reference)         # or xendit.capture_webhook(reference)

References are not unique, objects are found by id only, and virtual accounts cannot be refunded.
Invoices and the list of refunds are those of `FakeXendit`.
"""

import re
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

from tests.support.fakes.fake_provider import Json, Moved, ProviderCall, Refusal
from tests.support.fakes.fake_xendit import FakeXendit

QR_STRING = "00020101021226590013ID.CO.XENDIT.WWW5204581253033605802ID6304ABCD"
ACCOUNT_NUMBER = "8808999912345678"
_CHANNELS = {"QRIS"} | {
    f"{bank}_VIRTUAL_ACCOUNT" for bank in ("BCA", "BNI", "BRI", "MANDIRI", "PERMATA")
}
_AMOUNTS = {"QRIS": (1, 10_000_000), "BCA_VIRTUAL_ACCOUNT": (10_000, 50_000_000)}
"""The least and the most that a channel takes: https://docs.xendit.co/docs/bca-virtual-account."""
_PENDING = ("ACTIVE", "REQUIRES_ACTION")


class FakeXenditPayments(FakeXendit):
    def __init__(self) -> None:
        super().__init__()
        self.sessions: dict[str, Json] = {}
        self.requests: dict[str, Json] = {}
        self.longest_session = timedelta.max
        """Xendit documents no limit, so a test chooses one."""
        self.banks_down: set[str] = set()
        """Banks, such as ``bca``, that allot no virtual account; or ``qris``."""

    # -- what the customer does -----------------------------------------------------------------

    def session(self, reference: str) -> Json | None:
        return _newest(self.sessions, reference)

    def request(self, reference: str) -> Json | None:
        return _newest(self.requests, reference)

    def choose(self, reference: str, channel: str = "QRIS") -> None:
        """Pick a method on a session's page, which makes a payment request."""
        session = self.session(reference)
        assert session["status"] == "ACTIVE", "the session has ended: nobody can pay on it"
        body = {
            "reference_id": f"{reference}_{uuid4().hex[:10]}",
            "request_amount": session["amount"],
            "currency": session["currency"],
            "channel_code": channel,
        }
        session["payment_request_id"] = self._add_request(body)["payment_request_id"]

    def pay(self, reference: str, amount: int | None = None) -> None:
        """Let the money arrive, even late: a transfer can be under way when the payment ends."""
        if self.of(reference):
            super().pay(reference, amount)
            return
        if self.request(reference) is None:
            self.choose(reference)
        session = self.session(reference)
        request = self.request(reference)
        request |= {"status": "SUCCEEDED", "updated": datetime.now(UTC).isoformat()}
        request["request_amount"] = amount or request["request_amount"]
        if session and session["status"] == "ACTIVE":
            session["status"] = "COMPLETED"
        self._move(request, "captured", request["request_amount"])

    def end_page(self, reference: str) -> None:
        for each in (self.session(reference), self.request(reference)):
            if each and each["status"] in _PENDING:
                each["status"] = "EXPIRED"

    def refund_in_dashboard(self, reference: str, amount: int) -> tuple[dict[str, str], bytes]:
        if self.of(reference):
            return super().refund_in_dashboard(reference, amount)
        key = str(uuid4())
        request_id = self.request(reference)["payment_request_id"]
        body = {"payment_request_id": request_id, "reference_id": key, "amount": amount}
        refund = self._refund(key, body | {"reason": "OTHERS"})
        return self._signed({"event": "refund.succeeded", "data": refund})

    def webhook(self, reference: str, /, **changes: Any) -> tuple[dict[str, str], bytes]:
        if self.of(reference):
            return super().webhook(reference, **changes)
        session = self.session(reference)
        if session is None:
            return self.capture_webhook(reference, **changes)
        event = f"payment_session.{session['status'].lower()}"
        return self._signed({"event": event, "data": session | changes})

    def capture_webhook(self, reference: str, /, **changes: Any) -> tuple[dict[str, str], bytes]:
        data = self.request(reference) | {"payment_id": f"py-{uuid4()}"} | changes
        return self._signed({"event": "payment.capture", "data": data})

    # -- what the server does -------------------------------------------------------------------

    async def answer(self, call: ProviderCall) -> tuple[int, Any]:
        if call.path.startswith("/v3/"):
            _validate(api_version=call.headers.get("api-version") == "2024-11-11")
        match call.method, call.path.strip("/").split("/"):
            case "POST", ["sessions"]:
                return 201, self._create_session(call.json)
            case "GET", ["sessions", wanted]:
                return 200, _get(self.sessions, wanted)
            case "POST", ["sessions", wanted, "cancel"]:
                return 200, _cancel(_get(self.sessions, wanted))
            case "POST", ["v3", "payment_requests"]:
                return 201, self._create_request(call.json)
            case "GET", ["v3", "payment_requests", wanted]:
                return 200, _get(self.requests, wanted)
            case "POST", ["v3", "payment_requests", wanted, "cancel"]:
                return 200, _cancel(_get(self.requests, wanted))
        return await super().answer(call)

    def _create_session(self, body: Json) -> Json:
        lifetime = datetime.fromisoformat(body["expires_at"]) - datetime.now(UTC)
        _validate(
            reference_id=1 <= len(body["reference_id"]) <= 64,
            session_type=body["session_type"] == "PAY",
            mode=body["mode"] == "PAYMENT_LINK",
            amount=body["amount"] > 0,
            country=body["country"] == "ID",
            expires_at=timedelta(0) < lifetime <= self.longest_session,
        )
        session_id = f"ps-{uuid4().hex[:24]}"
        self.sessions[session_id] = body | {
            "payment_session_id": session_id,
            "status": "ACTIVE",
            "payment_link_url": f"{self.url}/session/{session_id}",
            "payment_request_id": None,
        }
        return self.sessions[session_id]

    def _create_request(self, body: Json) -> Json:
        is_qris = body["channel_code"] == "QRIS"
        name = body["channel_properties"].get("display_name")
        minimum, maximum = _AMOUNTS.get(body["channel_code"], (1, float("inf")))
        _validate(
            type=body["type"] == "PAY",
            country=(body["country"], body["currency"]) == ("ID", "IDR"),
            channel_code=body["channel_code"] in _CHANNELS,
            request_amount=minimum <= body["request_amount"] <= maximum,
            expires_at=not (is_qris and "expires_at" in body["channel_properties"]),
            display_name=is_qris or re.fullmatch("[A-Za-z ]{3,}", name or ""),
        )
        if body["channel_code"].partition("_")[0].lower() in self.banks_down:
            message = "The channel requested is currently experiencing unexpected issues."
            raise Refusal(503, {"error_code": "CHANNEL_UNAVAILABLE", "message": message})
        return self._add_request(body)

    def _add_request(self, body: Json) -> Json:
        request_id = f"pr-{uuid4()}"
        is_qris = body["channel_code"] == "QRIS"
        action = {
            "type": "PRESENT_TO_CUSTOMER",
            "descriptor": "QR_STRING" if is_qris else "VIRTUAL_ACCOUNT_NUMBER",
            "value": QR_STRING if is_qris else ACCOUNT_NUMBER,
        }
        told = {"payment_request_id": request_id, "status": "REQUIRES_ACTION", "actions": [action]}
        self.requests[request_id] = body | told
        return self.requests[request_id]

    def _reference_of_refund(self, body: Json) -> str:
        if "payment_request_id" not in body:
            return super()._reference_of_refund(body)
        request = _get(self.requests, body["payment_request_id"])
        if request["status"] != "SUCCEEDED":
            raise Refusal(400, {"error_code": "INELIGIBLE_TRANSACTION", "message": "not paid"})
        if request["channel_code"] != "QRIS":
            raise Refusal(403, {"error_code": "REFUND_NOT_SUPPORTED", "message": "this channel"})
        return _reference(request)

    def _send_back(self, refund: Json) -> None:
        if "payment_request_id" not in refund:
            super()._send_back(refund)
            return
        self._move(self.requests[refund["payment_request_id"]], "refunded", refund["amount"])

    def _move(self, request: Json, kind: Any, amount: int) -> None:
        self.ledger.append(Moved(_reference(request), kind, amount, request["payment_request_id"]))


def _reference(found: Json) -> str:
    return found["reference_id"].partition("_")[0]


def _newest(objects: dict[str, Json], reference: str) -> Json | None:
    return next(
        (each for each in reversed(objects.values()) if _reference(each) == reference), None
    )


def _get(objects: dict[str, Json], wanted: str) -> Json:
    if wanted not in objects:
        raise Refusal(404, {"error_code": "DATA_NOT_FOUND", "message": "not found"})
    return objects[wanted]


def _cancel(found: Json) -> Json:
    if found["status"] not in _PENDING:
        raise Refusal(400, {"error_code": "INELIGIBLE_TRANSACTION", "message": found["status"]})
    found["status"] = "CANCELED"
    return found


def _validate(**rules: object) -> None:
    if wrong := [name for name, holds in rules.items() if not holds]:
        raise Refusal(400, {"error_code": "API_VALIDATION_ERROR", "message": ", ".join(wrong)})
