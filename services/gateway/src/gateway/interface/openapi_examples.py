"""Complete requests for the operations that the manual uses most.

They work on the demo's coffee shop in the order given here, in which a test sends them.
"""

import json
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final
from urllib.parse import urlencode

from shared.kernel.demo import COFFEE_SHOP

PLACEHOLDER_ID: Final = "00000000-0000-0000-0000-000000000000"
"""Stands for an id that an earlier response gives."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Example:
    """One request to an operation."""

    path: Mapping[str, str] = field(default_factory=dict)
    query: Mapping[str, str | int] = field(default_factory=dict)
    body: Mapping[str, Any] | None = None
    note: str = ""
    """What the reader must do first, or replace."""

    def add_to(self, operation: dict[str, Any], *, method: str, path: str) -> None:
        """Add the values that `/docs` prefills, and the command that the manual shows."""
        parameters = {parameter["name"]: parameter for parameter in operation.get("parameters", [])}
        for name, value in {**self.path, **self.query}.items():
            parameters[name]["example"] = value

        if self.body is not None:
            operation["requestBody"]["content"]["application/json"]["example"] = self.body
        if self.note:
            operation["description"] += f"\n\n{self.note}"

        operation["x-codeSamples"] = [{"lang": "sh", "source": self._curl(method, path)}]

    def _curl(self, method: str, path: str) -> str:
        url = path.format_map(self.path)
        if self.query:
            url += f"?{urlencode(self.query)}"

        lines = [f'curl -X {method.upper()} "$URL{url}"', '-H "Authorization: Bearer $KEY"']
        if self.body is not None:
            body = json.dumps(self.body, indent=2)
            lines.append(f"--json {shlex.quote(body)}")
        return " \\\n  ".join(lines)


_SHOP: Final = {"tenant_id": COFFEE_SHOP}
_CASHIER: Final = {"name": "cashier"}
_GREETING: Final = {"prompt": "Write a greeting for our guests.", "config_name": "offline"}
_FAREWELL: Final = {"prompt": "Write a farewell for our guests.", "config_name": "offline"}

EXAMPLES: Final[Mapping[str, Example]] = {
    "submit_job": Example(body=_GREETING),
    "get_job": Example(
        path={"job_id": PLACEHOLDER_ID},
        note="In the example, use the `job_id` from `POST /v1/jobs`.",
    ),
    "submit_batch": Example(body={"jobs": [_GREETING, _FAREWELL]}),
    "create_chat_completion": Example(
        body={"model": "offline", "messages": [{"role": "user", "content": _GREETING["prompt"]}]}
    ),
    "create_prompt_template": Example(
        body={"name": "cashier", "body": "You are the cashier of {{ shop }}. {{ tone? }}"}
    ),
    "render_prompt_template": Example(
        path=_CASHIER,
        body={"variables": {"shop": "Kopi Braga", "tone": "Be brief."}},
        note="The example needs the template from `POST /v1/prompt-templates`.",
    ),
    "save_prompt_template": Example(
        path=_CASHIER, body={"body": "You are the friendly cashier of {{ shop }}."}
    ),
    "roll_back_prompt_template": Example(
        path=_CASHIER,
        note="The example needs a second version from `PUT /v1/prompt-templates/cashier`.",
    ),
    "save_llm_config": Example(
        path=_CASHIER,
        body={"provider": "openai", "model": "gpt-5.4-mini", "api_key": "your-openai-key"},
    ),
    "update_tenant": Example(
        path=_SHOP,
        body={"llm_config_name": "offline"},
        note="The example makes the demo model answer the shop's customers.",
    ),
    "list_products": Example(path=_SHOP, query={"search": "kopi susu"}),
    "create_customer": Example(path=_SHOP, body={"name": "Wulan", "phone": "+6281200001042"}),
    "place_order": Example(
        path=_SHOP,
        body={
            "customer_id": PLACEHOLDER_ID,
            "items": [{"product_id": PLACEHOLDER_ID, "variant_id": PLACEHOLDER_ID, "quantity": 2}],
            "payment_method": "bank_transfer",
            "delivery": {"method": "shipping", "address": "Jl. Riau 5, Coblong, Bandung"},
        },
        note="In the example, use ids from `POST …/customers` and `GET …/products`.",
    ),
    "record_payment": Example(
        path=_SHOP | {"order_id": PLACEHOLDER_ID},
        body={"method": "bank_transfer", "amount": 20000, "allow_partial": True},
        note="In the example, use the `id` from `POST …/orders/place`.",
    ),
    "add_bank_lines": Example(
        path=_SHOP,
        body={
            "lines": [
                {
                    "id": "bca-20251125-0007",
                    "account_number": "1234567890",
                    "booked_at": "2025-11-25T10:15:00+07:00",
                    "amount": 112037,
                    "text": "TRSF E-BANKING CR SARI",
                }
            ]
        },
    ),
    "report_sales": Example(path=_SHOP, query={"interval": "week"}),
    "send_whatsapp_message": Example(body={"to": "+6281200001042", "text": "Your order is ready."}),
    "create_endpoint": Example(
        body={"url": "https://example.com/hooks", "events": ["order.paid", "ticket.*"]}
    ),
    "rotate_webhook_secret": Example(),
    "create_channel": Example(
        path=_SHOP,
        body={
            "kind": "waha",
            "name": "Main number",
            "session": "default",
            "base_url": "https://waha.example.com",
            "api_key": "your-waha-key",
        },
    ),
    "get_whatsapp_session": Example(
        path={"channel_id": PLACEHOLDER_ID},
        note="In the example, use the `id` of a channel on your own WAHA server.",
    ),
}
"""By operation id."""
