"""The Helm chart renders valid resources that fit the services' settings."""

import re
import subprocess

import kubernetes_validate
import pytest
import yaml

from shared.config.settings import QueueSettings
from shared.messaging.port import Queue
from tests.support.compose import OURS, ROOT
from tests.support.programs import program
from tests.unit.test_compose import SETTINGS

PAGE = (ROOT / "docs/operations/kubernetes.md").read_text()
[DOCUMENTED] = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)


def helm(*options):
    argv = [program("helm"), "template", "shop", ROOT / "infra/helm/ai-platform", "-f", "-"]
    return subprocess.run([*argv, *options], input=DOCUMENTED, capture_output=True, text=True)


def rendered(*options):
    done = helm(*options)
    assert done.returncode == 0, done.stderr
    found = filter(None, yaml.safe_load_all(done.stdout))
    return {(each["kind"], each["metadata"]["name"]): each for each in found}


@pytest.fixture(scope="module")
def resources():
    return rendered("--set-json", "settings.WORKER_CONCURRENCY=1000000")


def pod(resources, name, kind="Deployment"):
    return resources[kind, f"shop-{name}"]["spec"]["template"]["spec"]


def test_every_standard_resource_is_valid(resources):
    standard = [
        r for (kind, _), r in resources.items() if kind not in ("ScaledObject", "PodMonitor")
    ]
    assert len(standard) == 11
    for resource in standard:
        kubernetes_validate.validate(resource, "1.36", strict=True)


def test_services_get_known_settings_time_to_drain_and_never_the_owner(resources):
    for name in OURS:
        [container] = pod(resources, name)["containers"]
        variables = {each["name"]: each["value"] for each in container["env"]}
        assert set(variables) <= SETTINGS
        assert variables["WORKER_CONCURRENCY"] == "1000000"
        assert container["envFrom"] == [{"secretRef": {"name": "ai-platform"}}]
        grace = pod(resources, name)["terminationGracePeriodSeconds"]
        assert grace > QueueSettings().worker_drain_seconds.total_seconds()
    [migration] = pod(resources, "migrate", "Job")["containers"]
    assert migration["envFrom"] == [{"secretRef": {"name": "ai-platform-migration"}}]


def test_each_queue_scales_a_deployment_that_has_no_fixed_size(resources):
    scalers = [each["spec"] for (kind, _), each in resources.items() if kind == "ScaledObject"]
    queries = " ".join(each["triggers"][0]["metadata"]["query"] for each in scalers)
    assert set(re.findall(r'queue="(\w+)"', queries)) == {queue.value for queue in Queue}
    for scaler in scalers:
        assert "replicas" not in resources["Deployment", scaler["scaleTargetRef"]["name"]]["spec"]
    fixed = rendered("--set", "autoscaling.enabled=false")
    assert fixed["Deployment", "shop-messenger"]["spec"]["replicas"] == 2


@pytest.mark.parametrize("value", ["image.tag", "settings.MEDIA_S3_BUCKET"])
def test_a_missing_value_is_named(value):
    assert f"Set {value}" in helm("--set", f"{value}=").stderr
