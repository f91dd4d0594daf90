"""Biteship as a real HTTP server: couriers, rates by postal code, orders and public tracking.

It follows https://biteship.com/en/docs/api, including the documented error codes.

    async with FakeBiteship() as biteship:
        biteship.parcels["jne", "0123456789"] = [("picked", "2026-12-26T09:00:00+07:00", "…")]
        biteship.lose_next_answer()                     # booked, and nobody was told
        [order] = biteship.orders.values()
        biteship.move(order["id"], "picked")
        body = biteship.webhook(order["id"])

The documentation does not say in which order a request is checked. The fake takes the worst case:
a repeated reference is recognized last, so an empty balance hides an earlier booking.
"""

import json
import math
from datetime import UTC, datetime
from functools import partial

from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.fakes.fake_provider import FakeServer, Refusal
from tests.support.fakes.fake_waha import Reset

KEY = "biteship_test.kunci-uji"
SERVICES = {
    "jne": [("reg", "Reguler", 20_000, "2 - 3"), ("yes", "Yakin Esok Sampai (YES)", 35_000, "1")],
    "sicepat": [("reg", "Reguler", 18_000, "2 - 4")],
}
"""Code, name, price per kilogram and days."""
PICK_UP_FROM = {
    "contact_name": "Sekar",
    "contact_phone": "+6281200000001",
    "origin_address": "Jl. Braga No. 12, Bandung",
}
"""The fields that a courier account needs for bookings."""
_REQUIRED = {
    "delivery_type": 40002005,
    "destination_postal_code": 40002010,
    "origin_postal_code": 40002011,
    "origin_contact_name": 40002014,
    "origin_contact_phone": 40002015,
    "origin_address": 40002016,
    "destination_contact_name": 40002017,
    "destination_contact_phone": 40002018,
    "destination_address": 40002019,
}
_CANCELLABLE = ("confirmed", "scheduled", "allocated", "picking_up")
_CANCELLATION_CODES = ("change_courier", "pickup_delay", "change_address", "others")


def sandbox_shipping(database, keys):
    """The shipping service for an agent under test, whose shops use the sandbox."""
    uow = partial(SqlUnitOfWork, database)
    gateways = HttpCourierGateways(ProviderHttp(()), has_sandbox=True)
    return DeliveryService(uow, DeliverySettings(uow, keys, gateways))


class FakeBiteship(FakeServer):
    def __init__(self, key=KEY):
        super().__init__(key)
        self.has_balance = True
        self.is_activated = False
        """Biteship has approved the live key for its Order API. A test key needs no approval."""
        self.without_drop_off = set()
        """Couriers that only collect. Biteship does not document its error for a drop-off."""
        self.unserved = set()
        """Postal codes to which no courier goes."""
        self.without_cod = set()
        """Couriers that collect no cash. The others charge 4% of it."""
        self.parcels = {}
        """Status, time and note of each event, oldest first, by courier and waybill."""
        self.orders = {}
        """Every booking by its id, as ``GET /v1/orders/:id`` shows it."""
        self.has_waybills = True
        """If false, a new order has no waybill until `set_waybill`."""

    def booked(self, reference):
        """Return the orders that have one of our references."""
        return [each for each in self.orders.values() if each["reference_id"] == str(reference)]

    def lose_next_answer(self):
        """Make the next booking, and cut the connection before the answer."""
        self.fault("/v1/orders", Reset(done=True))

    def move(self, order_id, status, note=""):
        """Give an order one of Biteship's statuses, such as picked, delivered or on_hold."""
        order = self.orders[order_id]
        order["status"] = status
        at = datetime.now(UTC).isoformat(timespec="seconds")
        event = {"status": status, "updated_at": at, "note": note or f"Order is {status}."}
        order["courier"]["history"].append(event)
        self.set_waybill(order_id, order["courier"]["waybill_id"])

    def set_waybill(self, order_id, waybill):
        courier = self.orders[order_id]["courier"]
        courier["waybill_id"] = waybill
        self.parcels[courier["company"], waybill] = [
            (each["status"], each["updated_at"], each["note"]) for each in courier["history"]
        ]

    def webhook(self, order_id, /, event="order.status", **changes):
        """Return the body of ``order.status``, ``order.waybill_id`` or ``order.price``."""
        order = self.orders[order_id]
        body = {
            "event": event,
            "order_id": order_id,
            "status": order["status"],
            "courier_tracking_id": order["courier"]["tracking_id"],
            "courier_waybill_id": order["courier"]["waybill_id"],
        }
        return json.dumps(body | changes).encode()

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
            case "POST", ["v1", "orders"]:
                if self.key.startswith("biteship_live.") and not self.is_activated:
                    raise _refusal(40002002, "Key has not been activated")
                self._charge("order")
                return 200, self._create_order(call.json)
            case "GET", ["v1", "orders", order_id]:
                return 200, self._order(order_id)
            case "POST", ["v1", "orders", order_id, "cancel"]:
                return 200, self._cancel(self._order(order_id), call.json)
        raise Refusal(404, {"success": False, "error": "Not found"})

    def _charge(self, api):
        if not self.has_balance:
            raise _refusal(None, f"No sufficient balance to call {api} API.")

    def _collection_methods(self, courier):
        return ["pickup"] if courier in self.without_drop_off else ["pickup", "drop_off"]

    def _rates(self, body):
        items = body.get("items")
        ends = ("origin_postal_code", "destination_postal_code")
        has_items = _are_items(items)
        if not (has_items and isinstance(body.get("couriers"), str) and body.keys() >= set(ends)):
            raise _refusal(40001002, "Get pricing failed caused by missing parameter(s).")
        if not all(_is_positive(body[end]) and len(str(body[end])) == 5 for end in ends):
            raise _refusal(40001001, "Failed due to invalid or not available postal code.")
        kilograms = _kilograms(items)
        cod_fee = body.get("destination_cash_on_delivery", 0) * 4 // 100
        pricing = [
            {
                "available_collection_method": self._collection_methods(courier),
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

    def _check_order(self, body):
        for name, code in _REQUIRED.items():
            if not body.get(name):
                raise _refusal(code, f"Please make sure {name.replace('_', ' ')} is filled")
        ends = (body["origin_postal_code"], body["destination_postal_code"])
        courier = body.get("courier_company")
        cod = body.get("destination_cash_on_delivery", 0)
        payout = body.get("destination_cash_on_delivery_type")
        services = [code for code, *_ in SERVICES.get(courier, ())]
        if body["delivery_type"] not in ("now", "scheduled"):
            raise _refusal(40002006, "The delivery type is not valid")
        if body.get("origin_collection_method", "pickup") not in self._collection_methods(courier):
            raise _refusal(None, "The collection method is not valid")
        if not all(_is_positive(end) and len(str(end)) == 5 for end in ends):
            raise _refusal(40002020, "Failed due to invalid or missing postal code.")
        if ends[1] in self.unserved:
            raise _refusal(40002021, "There's something wrong getting the courier rates.")
        if not services:
            raise _refusal(40002026, "Selected courier does not exist")
        if body.get("courier_type") not in services:
            raise _refusal(40002027, "Courier service type does not exist")
        if cod and courier in self.without_cod:
            raise _refusal(40002009, "Courier is not available for cash on delivery service")
        if payout not in (None, "3_days", "5_days", "7_days"):
            raise _refusal(40002029, "The COD type is not valid")
        if cod > 15_000_000:
            raise _refusal(40002030, "Cash on delivery value cannot exceed Rp. 15.000.000")
        if not _are_items(body.get("items")):
            raise _refusal(40002038, "There's something wrong with the order item.")
        for earlier in self.booked(body["reference_id"]) if body.get("reference_id") else ():
            details = {
                "order_id": earlier["id"],
                "waybill_id": earlier["courier"]["waybill_id"],
                "reference_id": earlier["reference_id"],
            }
            raise _refusal(40002060, "Reference id has already been used before.", details=details)

    def _create_order(self, body):
        self._check_order(body)
        number = len(self.orders) + 1
        courier = body["courier_company"]
        order_id = f"66{number:022x}"
        cod = body.get("destination_cash_on_delivery", 0)
        price = next(each[2] for each in SERVICES[courier] if each[0] == body["courier_type"])
        ends = {
            end: {
                name: body[f"{end}_{name}"]
                for name in ("contact_name", "contact_phone", "address", "postal_code")
            }
            for end in ("origin", "destination")
        }
        ends["destination"]["cash_on_delivery"] = {"amount": cod, "fee": cod * 4 // 100}
        self.orders[order_id] = order = {
            "success": True,
            "object": "order",
            "id": order_id,
            "reference_id": body.get("reference_id"),
            "shipper": {name: body.get(f"shipper_contact_{name}") for name in ("name", "phone")},
            **ends,
            "courier": {
                "tracking_id": f"77{number:022x}",
                "waybill_id": f"WYB-{number:013}" if self.has_waybills else None,
                "company": courier,
                "type": body["courier_type"],
                "link": f"https://track.biteship.example/{number}",
                "routing_code": "SUB-01",
                "history": [],
            },
            "items": body["items"],
            "note": body.get("order_note"),
            "currency": "IDR",
            "price": price * _kilograms(body["items"]) + cod * 4 // 100,
        }
        self.move(order_id, "confirmed")
        return order | {"courier": {k: v for k, v in order["courier"].items() if k != "history"}}

    def _order(self, order_id):
        if order_id not in self.orders:
            raise _refusal(40002057, "Order not found")
        return self.orders[order_id]

    def _cancel(self, order, body):
        code = body.get("cancellation_reason_code")
        if code not in _CANCELLATION_CODES or (
            code == "others" and not body.get("cancellation_reason")
        ):
            raise _refusal(None, "The cancellation reason is missing")
        if order["status"] not in _CANCELLABLE:
            raise _refusal(40002053, f"Cannot cancel order because order already {order['status']}")
        self.move(order["id"], "cancelled")
        return {"success": True, "object": "order", "id": order["id"], "status": "cancelled"} | body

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


def _are_items(items):
    return items and all(
        isinstance(item.get("name"), str)
        and all(_is_positive(item.get(name)) for name in ("value", "quantity", "weight"))
        for item in items
    )


def _kilograms(items):
    return math.ceil(sum(item["weight"] * item["quantity"] for item in items) / 1000)


def _refusal(code, error, **more):
    body = {"success": False, "error": error} | ({"code": code} if code else {})
    return Refusal(400, body | more)
