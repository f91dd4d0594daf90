"""An operator's work on a running ``ai-platform up``: rotate the key, export and delete a shop."""

import json
from zipfile import ZipFile

import httpx2
import pytest

from tests.support.servers.up import Up, ai_platform

CREATE = ("shops", "create", "senja", "--name", "Senja", "--owner", "rina@example.test", "--json")


@pytest.mark.whole
def test_a_running_platform_rotates_its_key_and_deletes_a_shop(tmp_path):
    data_dir = tmp_path / "data"

    def run(*words, stdin="", code=0):
        result = ai_platform(*words, "--data-dir", str(data_dir), stdin=stdin)
        assert result.returncode == code, result.stdout + result.stderr
        return result.stdout + result.stderr

    def stored_keys():
        return json.loads((data_dir / "credentials.json").read_text())

    with Up(data_dir, env={"RETENTION_LOGS_DAYS": "7", "RETENTION_JOBS_DAYS": "7"}) as up:
        up.ready()
        shop = json.loads(run(*CREATE))
        old = stored_keys()["master_key"]
        assert "for 3 shops" in run("master-key", "rotate")
        assert stored_keys()["previous_master_key"] == old != stored_keys()["master_key"]
        with httpx2.Client(
            base_url=f"{up.base_url}/v1/crm/tenants/senja",
            headers={"authorization": f"Bearer {shop['api_key']}"},
            trust_env=False,
        ) as http:  # the gateway started with the old key, and encrypts this channel's secret
            assert http.post("/channels", json={"kind": "simulator", "name": "X"}).is_success
        assert "decrypts every shop's secrets" in run("doctor", "--port", "0")
        assert list((data_dir / "logs").glob("postgres.log.*"))

        assert "Only a suspended shop" in run("shops", "delete", "senja", code=1)
        run("shops", "suspend", "senja")
        assert "is active" in run("shops", "resume", "senja")
        run("shops", "suspend", "senja")
        run("shops", "export", "senja", "--out", str(tmp_path / "senja.zip"))
        with ZipFile(tmp_path / "senja.zip") as archive:
            assert json.loads(archive.read("tables/channels.jsonl"))["name"] == "X"
        assert "nothing was deleted" in run("shops", "delete", "senja", stdin="yes\n", code=1)
        assert "Deleted senja" in run("shops", "delete", "senja", stdin="senja\n")
        left = {line.split()[0] for line in run("shops", "list").splitlines()}
        assert left == {"kopi-braga", "demo-sekar"}
        run("audit")
