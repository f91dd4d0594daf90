"""The generated history of a new demo shop."""

import re
import signal

import httpx

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from commerce_agent.domain.value_objects.order_status import OrderStatus
from tests.support.servers.up import Up, ai_platform


def _listed(up, name, **filters):
    demo = credentials.load_demo(DataDir(up.data_dir))
    response = httpx.get(
        f"{up.base_url}/v1/crm/tenants/{demo.tenant_slug}/{name}",
        params={"limit": 100, **filters},
        headers={"Authorization": f"Bearer {demo.api_key}"},
    )
    return response.raise_for_status().json()["data"]


def _record_sample(up):
    """Check that the proposal is marked in both languages, and record it."""
    [proposal] = _listed(up, "proposals")
    demo = credentials.load_demo(DataDir(up.data_dir))
    with httpx.Client(base_url=up.base_url, headers={"origin": up.base_url}, timeout=30) as http:
        form = dict(re.findall(r'name="(\w+)" value="(.*?)"', http.get("/console/login").text))
        http.post("/console/login", data=form | {"email": demo.email, "password": demo.password})
        for language, words in {"en": ("A sample:", "0.5 kg"), "id": ("Contoh:", "0,5 kg")}.items():
            page = http.get("/console/proposals", headers={"accept-language": language}).text
            assert [word for word in (*words, "saya sisihkan") if word not in page] == []
        http.post(
            f"/v1/crm/tenants/{demo.tenant_slug}/proposals/{proposal['id']}/accept",
            json={},
            headers={"Authorization": f"Bearer {demo.api_key}"},
        ).raise_for_status()
    return proposal["id"]


def test_a_new_demo_shop_gets_a_sound_history_once(tmp_path):
    with Up(tmp_path, "--demo-history") as up:
        sample_id = _record_sample(up.ready())
        orders = _listed(up, "orders")
        customers = _listed(up, "customers")
        waiting = _listed(up, "conversations", view="needs_person")
        audit = ai_platform("audit", "--data-dir", str(tmp_path))
        up.stop(signal.SIGTERM)
    assert {order["status"] for order in orders} == set(OrderStatus)
    assert sample_id in {order["id"] for order in orders}
    assert all(customer["phone"].startswith("+999") for customer in customers)
    assert 0 < len(waiting) < 5  # only the latest hand-overs are still unanswered
    assert audit.returncode == 0, audit.stdout + audit.stderr

    (tmp_path / "demo.json").unlink()  # makes the next start load the shop again
    with Up(tmp_path, "--demo-history") as up:
        assert _listed(up.ready(), "orders") == orders
        assert _listed(up, "customers") == customers
