"""Biteship as a real HTTP server: couriers, rates by postal code and public tracking.

It follows https://biteship.com/en/docs/api, including the documented error codes.

    async with FakeBiteship() as biteship:
        biteship.parcels["jne", "0123456789"] = [("picked", "2026-12-26T09:00:00+07:00", "…")]
"""

import math
from functools import partial

from commerce_agent.application.services.delivery import DeliveryService, DeliverySettings
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.fakes.fake_provider import FakeServer, Refusal

KEY = "biteship_test.kunci-uji"
SERVICES = {
    "jne": [("reg", "Reguler", 20_000, "2 - 3"), ("yes", "Yakin Esok Sampai (YES)", 35_000, "1")],
    "sicepat": [("reg", "Reguler", 18_000, "2 - 4")],
}
"""Code, name, price per kilogram and days."""


def sandbox_shipping(database, keys):
    """The shipping service for an agent under test, whose shops use the sandbox."""
    uow = partial(SqlUnitOfWork, database)
    gateways = HttpCourierGateways(ProviderHttp(()), has_sandbox=True)
    return DeliveryService(uow, DeliverySettings(uow, keys, gateways))


class FakeBiteship(FakeServer):
    def __init__(self, key=KEY):
        super().__init__(key)
        self.has_balance = True
        self.unserved = set()
        """Postal codes to which no courier goes."""
        self.without_cod = set()
        """Couriers that collect no cash. The others charge 4% of it."""
        self.parcels = {}
        """Status, time and note of each event, oldest first, by courier and waybill."""

    def authorization(self, call):
        return self.key  # no scheme

    def unauthorized(self):
        return 401, {"success": False, "error": "Authorization failed", "code": 40101001}

    async def answer(self, call):
        match call.method, call.path.split("/")[1:]:
            case "GET", ["v1", "couriers"]:
                couriers = [{"courier_code": code} for code in SERVICES]
                return 200, {"success": True, "object": "courier", "couriers": couriers}
            case "POST", ["v1", "rates", "couriers"]:
                self._charge("rates")
                return 200, self._rates(call.json)
            case "GET", ["v1", "trackings", waybill, "couriers", courier]:
                self._charge("tracking")
                return 200, self._tracking(courier, waybill)
        raise Refusal(404, {"success": False, "error": "Not found"})

    def _charge(self, api):
        if not self.has_balance:
            raise _refusal(None, f"No sufficient balance to call {api} API.")

    def _rates(self, body):
        items, ends = body.get("items"), ("origin_postal_code", "destination_postal_code")
        has_items = items and all(
            isinstance(item.get("name"), str)
            and all(_is_positive(item.get(name)) for name in ("value", "quantity", "weight"))
            for item in items
        )
        if not (has_items and isinstance(body.get("couriers"), str) and body.keys() >= set(ends)):
            raise _refusal(40001002, "Get pricing failed caused by missing parameter(s).")
        if not all(_is_positive(body[end]) and len(str(body[end])) == 5 for end in ends):
            raise _refusal(40001001, "Failed due to invalid or not available postal code.")
        kilograms = math.ceil(sum(item["weight"] * item["quantity"] for item in items) / 1000)
        cod_fee = body.get("destination_cash_on_delivery", 0) * 4 // 100
        pricing = [
            {
                "company": courier,
                "courier_name": courier.upper(),
                "courier_code": courier,
                "courier_service_name": name,
                "courier_service_code": code,
                "currency": "IDR",
                "duration": f"{days} days",
                "shipment_duration_range": days,
                "shipment_duration_unit": "days",
                "service_type": "standard",
                "shipping_type": "parcel",
                "shipping_fee": price * kilograms,
                "available_for_cash_on_delivery": courier not in self.without_cod,
                "cash_on_delivery_fee": (fee := 0 if courier in self.without_cod else cod_fee),
                "price": price * kilograms + fee,
                "type": code,
            }
            for courier in body["couriers"].split(",")
            for code, name, price, days in SERVICES.get(courier, ())
        ]
        if not pricing or body["destination_postal_code"] in self.unserved:
            raise _refusal(40001010, "No courier available for requested location.")
        return {"success": True, "object": "courier_pricing", "code": 20001007, "pricing": pricing}

    def _tracking(self, courier, waybill):
        if (courier, waybill) not in self.parcels:
            raise _refusal(40003003, "Waybill not found. It's either not activated or expired")
        history = [
            {"status": status, "updated_at": at, "note": note}
            for status, at, note in self.parcels[courier, waybill]
        ]
        return {
            "success": True,
            "object": "tracking",
            "waybill_id": waybill,
            "courier": {"company": courier},
            "history": history,
            "link": None,
            "status": history[-1]["status"],
        }


def _is_positive(value):
    return type(value) in (int, float) and value > 0


def _refusal(code, error):
    return Refusal(400, {"success": False, "error": error} | ({"code": code} if code else {}))
