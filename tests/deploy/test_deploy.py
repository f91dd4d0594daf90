"""The real `make deploy`, `make rollback` and `make restore`, in order, on one installation.

After a failure the other steps are skipped. The clone is in build/deploy-check/run, beside a log
of each `make`. With DEPLOY_CHECK_KEEP the installation stays, so that one step can be repeated:

    .venv/bin/python -m tests.deploy.engine &
    export DEPLOY_CHECK_ENGINE=own DEPLOY_CHECK_KEEP=1
    make deploy-check ARGS="-k 'previous_release or failed_upgrade'"
    make deploy-check ARGS="-k test_upgrade"
    build/deploy-check/enter docker ps
"""

import re
import time
from urllib.parse import urlencode

import pytest

from tests.deploy.footprint import print_footprint
from tests.deploy.installation import DOMAIN, SHOP, Installation
from tests.deploy.stand_ins import PINNED, PREVIOUS_RELEASE
from tests.support.servers.stack import PASSWORD, a_product
from tests.support.waiting import until_sync
from tests.upgrade.make_fixture import PICTURE

pytestmark = pytest.mark.whole

_ORCHESTRATOR = (
    "services/commerce-agent/src/commerce_agent/application/services/chatbot_orchestrator.py"
)
_FAILING_TURNS = """
async def _fail(*_):
    raise RuntimeError("This release is broken")

ChatbotOrchestrator.run = _fail
"""
_MIGRATION = '''"""Add a column."""
from alembic import op

revision, down_revision = "{:04}", "{:04}"

def upgrade():
    op.execute("ALTER TABLE orders ADD COLUMN next_release text")
'''


def test_install_the_previous_release(shop: Installation) -> None:
    shop.remove()
    if shop.engine.run("ss", "-Hltn", "sport = :80 or sport = :443"):
        pytest.exit("`make deploy` needs ports 80 and 443, and one of them is in use.", 1)
    shop.prepare()
    shop.new_clone()
    shop.git("checkout", "--quiet", PREVIOUS_RELEASE)
    _install(shop)
    shop.compose("up --detach --wait --no-recreate --scale llm-worker=2")
    shop.remember(previous_images=shop.running_images())


def test_restart_of_docker(installation: Installation, request: pytest.FixtureRequest) -> None:
    if request.session.testsfailed or not installation.engine.restart:
        pytest.skip("an earlier step failed, or the engine is the user's")
    names = installation.containers().keys()
    installation.engine.restart()

    def is_back() -> bool:
        time.sleep(5)  # each look starts two docker commands, beside the starting services
        found = installation.containers()
        health = {each["State"].get("Health", {}).get("Status") for each in found.values()}
        return found.keys() == names and health <= {"healthy", None}

    until_sync(is_back, seconds=600)
    _assert_sells(installation)


def test_a_failed_upgrade_is_restored_with_nothing_lost_or_sent(shop: Installation) -> None:
    reply = _leave_a_reply_waiting(shop)
    schema = shop.query("TABLE alembic_version")
    shop.check_out_working_tree()
    with (shop.clone / _ORCHESTRATOR).open("a") as file:
        file.write(_FAILING_TURNS)

    output = shop.make("deploy", fails=True)

    assert "The simulated chat was not answered" in output
    assert f"The database is back at schema {schema}" in output
    assert "previous release is running again" in output
    assert shop.running_images() == shop.facts["previous_images"]
    assert "llm-worker-2" in shop.containers()
    assert shop.query("SELECT slug FROM tenants WHERE restored_at IS NULL") == SHOP
    # The restored reply is still due. Had the new messenger sent it too, it would arrive twice.
    until_sync(lambda: shop.times_sent(reply), seconds=60)
    _assert_sells(shop)
    assert shop.times_sent(reply) == 1
    shop.compose("run --rm --no-deps migrate")  # as `docker compose up` would
    assert shop.query("TABLE alembic_version") == schema


def test_upgrade(shop: Installation) -> None:
    reply = _leave_a_reply_waiting(shop)
    shop.remember(reply=reply, orders_before=shop.facts["orders"])
    shop.add_settings(**shop.start_bucket(), WAHA_IMAGE=shop.build_waha(2))
    shop.check_out_working_tree()
    output = shop.make("deploy")
    assert not set(shop.running_images()) & set(shop.facts["previous_images"])
    assert shop.settings["RECOVERY_KEY"] in output
    [backup] = re.findall(r"verified the backup (\S+)\.", output.partition("== Stopping")[0])
    assert any(backup in key for key in shop.bucket_keys())
    assert "The simulated chat was answered" in output
    assert shop.query("SELECT slug FROM tenants") == SHOP
    assert shop.query("SELECT datname FROM pg_database WHERE datname LIKE 'ai%'") == "ai_platform"
    assert {service: shop.image_name(service) for service in PINNED} == PINNED
    assert "llm-worker-2" in shop.containers()
    assert shop.waha_version() == 2
    until_sync(lambda: shop.times_sent(reply), seconds=60)
    _assert_sells(shop)
    assert shop.times_sent(reply) == 1
    assert (shop.clone / "backups/daily/access.json").exists()


def test_a_run_without_a_change_restarts_nothing(shop: Installation) -> None:
    before = shop.starts()
    shop.make("deploy")
    assert shop.starts() == before


def test_rollback_says_what_it_drops_and_sends_nothing_again(shop: Installation) -> None:
    before = shop.starts()
    output = shop.make("rollback", fails=True)
    assert "- Orders: 1\n" in output
    assert shop.starts() == before

    shop.make("rollback", DROP_NEWER_DATA="1")

    assert shop.running_images() == shop.facts["previous_images"]
    assert shop.waha_version() == 1
    servers = ("postgres-1", "redis-1", "rabbitmq-1")
    assert [shop.starts()[name] for name in servers] == [before[name] for name in servers]
    assert "llm-worker-2" in shop.containers()
    assert list((shop.clone / "backups").glob("before-rollback-*.zip"))
    shop.remember(orders=shop.facts["orders_before"])
    _assert_sells(shop)
    assert shop.times_sent(shop.facts["reply"]) == 0  # the newer release has sent it


def test_an_upgrade_that_loses_its_terminal_is_undone(shop: Installation) -> None:
    output = shop.interrupt("deploy", at="Playing a simulated chat", signal="HUP")
    assert "previous release is running again" in output
    assert shop.running_images() == shop.facts["previous_images"]
    _assert_sells(shop)


def test_an_upgrade_that_was_killed_is_run_again(shop: Installation) -> None:
    shop.interrupt("deploy", at="Playing a simulated chat", signal="KILL")
    with pytest.raises(AssertionError, match="502"):
        shop.fetch("/ready")

    assert "An earlier upgrade did not finish" in shop.make("deploy")
    assert not set(shop.running_images()) & set(shop.facts["previous_images"])
    _assert_sells(shop)


def test_the_next_release_prunes_all_but_the_previous_images(shop: Installation) -> None:
    previous = shop.running_images()
    _check_out_next_release(shop)
    shop.make("deploy")
    assert not set(shop.running_images()) & set(previous)
    assert shop.stored_images() == {*previous, *shop.running_images()}
    _assert_sells(shop)


def test_restore_refuses_to_overwrite(shop: Installation) -> None:
    shop.compose("run --rm --no-deps -T daily-backup ai-platform backup --to-bucket")
    shop.remember(settings=shop.settings)
    before = shop.starts(), shop.settings
    assert "already has a database" in shop.make("restore", fails=True, **_recovery(shop))
    assert (shop.starts(), shop.settings) == before


def test_a_rehearsal_uploads_and_connects_nothing(shop: Installation) -> None:
    shop.lose_server()
    keys = shop.bucket_keys()
    output = _restore(shop, REHEARSAL="1", DOMAIN="latihan.internal")
    assert "on standby (rehearsal)" in output
    assert shop.query("SELECT count(*) FROM orders") == str(len(shop.facts["orders"]))
    assert shop.bucket_keys() == keys
    assert "Restoring the WhatsApp sessions" not in output


def test_restore_on_an_empty_server(shop: Installation) -> None:
    shop.lose_server()
    _restore(shop, REPLACE="1")  # it may have been running less than three minutes ago
    assert shop.settings["MASTER_KEY"] == shop.facts["settings"]["MASTER_KEY"]
    # A chat needs the webhook's secret twice: from WAHA's volume, and decrypted from the database.
    _assert_sells(shop)


def test_footprint(shop: Installation) -> None:
    shop.docker("stop", f"{shop.project}-bucket")
    print_footprint(shop)
    assert shop.fetch("/ready")


def test_install(shop: Installation) -> None:
    shop.lose_server()
    shop.new_clone()
    shop.check_out_working_tree()
    _install(shop)
    assert shop.query("SELECT slug FROM tenants") == SHOP


def _install(shop: Installation) -> None:
    """Deploy, open a shop with the printed link, link a phone, and sell."""
    shop.add_settings(**shop.own_names, DEFAULT_TENANT=SHOP)
    output = shop.make("deploy")
    [token] = re.findall(rf"https://{DOMAIN}/\S+token=(\S+)", output)
    form = {"shop_name": SHOP, "owner_name": "Rina", "email": "rina@example.com"}
    shop.fetch("/console/setup", "-d", urlencode(form | {"password": PASSWORD, "token": token}))
    keys = f"exec -T gateway ai-platform keys create --tenant {SHOP} --name check --scope *"
    shop.remember(key=shop.compose(keys), orders={})

    product = shop.api("POST", "/products", a_product("Kopi Susu", 18_000, stock=100))
    [photo] = shop.api("POST", f"/products/{product['id']}/images", PICTURE)["images"]
    item = {"product_id": product["id"], "variant_id": product["variants"][0]["id"], "quantity": 1}
    shop.api("PUT", "/payment-methods", {"methods": ["cod"]})
    shop.api("PUT", "/selling", {"shipping": {"flat_fee": 10_000}})
    order = {"items": [item], "payment_method": "cod"}
    order["delivery"] = {"method": "shipping", "address": "Jl. Dago No. 5, Bandung 40135"}
    shop.remember(photo=photo, order=order)

    # the gateway looks for its default shop each minute
    [number] = until_sync(lambda: shop.api("GET", "/v1/whatsapp/sessions")["data"], seconds=90)
    shop.api("POST", f"/v1/whatsapp/sessions/{number['channel_id']}/start")
    _assert_sells(shop)


def _assert_sells(shop: Installation) -> None:
    """Check the earlier orders, the photo and a chat, and place one more order."""
    orders = {each["id"]: each["total"] for each in shop.api("GET", "/orders")["data"]}
    assert orders == shop.facts["orders"]
    assert shop.fetch(f"/media/{shop.facts['photo']}").startswith(PICTURE[:8])
    assert "Kopi Susu" in shop.chat("ada kopi susu?")
    # one customer may have only a few open orders
    customer = shop.api(
        "POST", "/customers", {"name": "Ani", "phone": f"+628125100{len(orders):04}"}
    )
    placed = shop.api(
        "POST", "/orders/place", shop.facts["order"] | {"customer_id": customer["id"]}
    )
    shop.remember(orders=orders | {placed["id"]: placed["total"]})


def _leave_a_reply_waiting(shop: Installation) -> str:
    """Stop the messenger, let staff answer a chat, and return their text."""
    shop.compose("stop messenger")
    chat = shop.api("GET", "/conversations")["data"][0]
    text = f"Pesanan {time.strftime('%H%M%S')} sudah siap"
    shop.api("POST", f"/conversations/{chat['id']}/messages", {"text": text})
    return text


def _check_out_next_release(shop: Installation) -> None:
    """Check out the working tree with one more migration."""
    shop.check_out_working_tree()
    versions = shop.clone / "shared/persistence/migrations/versions"
    newest = int(max(versions.glob("[0-9]*.py")).name[:4])
    (versions / f"{newest + 1:04}_next.py").write_text(_MIGRATION.format(newest + 1, newest))


def _restore(shop: Installation, **variables: str) -> str:
    shop.new_clone()
    _check_out_next_release(shop)
    names = {"COMPOSE_PROJECT_NAME": shop.project, "IMAGE_TAG": shop.project}
    return shop.make("restore", **_recovery(shop), **names, **variables)


def _recovery(shop: Installation) -> dict[str, str]:
    """Return what the owner has kept: the recovery key and the bucket's settings."""
    kept = ("RECOVERY_KEY", "BACKUP_S3_")
    return {name: x for name, x in shop.facts["settings"].items() if name.startswith(kept)}
