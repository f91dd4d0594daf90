"""The Helm chart renders valid resources that fit the services' settings."""

import json
import re
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory

import kubernetes_validate
import pytest
import yaml

from shared.config.settings import QueueSettings
from shared.kernel.tasks import Queue
from tests.support.servers.compose import OURS, ROOT, SETTINGS
from tests.support.servers.programs import program

pytestmark = pytest.mark.slow  # needs helm

PAGE = (ROOT / "docs/operations/kubernetes.md").read_text()
FIRST, *FURTHER = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)


def helm(*options, further=FURTHER):
    """Render the chart with the page's first example, and further values files over it."""
    argv = [program("helm"), "template", "shop", ROOT / "infra/helm/ai-platform", *options]
    with TemporaryDirectory() as folder:
        for number, values in enumerate([FIRST, *further]):
            file = Path(folder, f"{number}.yaml")
            file.write_text(values)
            argv += ["--values", file]
        return subprocess.run(argv, capture_output=True, text=True, env={"HOME": folder})


def rendered(*options, further=FURTHER):
    done = helm(*options, further=further)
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
    assert len(standard) == 13
    for resource in standard:
        kubernetes_validate.validate(resource, "1.36", strict=True)


def test_services_get_known_settings_time_to_drain_and_never_the_owner(resources):
    for name in OURS:
        [container] = pod(resources, name)["containers"]
        variables = {each["name"]: each["value"] for each in container["env"]}
        assert set(variables) <= SETTINGS
        assert variables["METRICS_HOST"] == "0.0.0.0"
        assert variables["WORKER_CONCURRENCY"] == "1000000"
        assert container["envFrom"] == [{"secretRef": {"name": "ai-platform"}}]
        grace = pod(resources, name)["terminationGracePeriodSeconds"]
        assert grace > QueueSettings().worker_drain_seconds.total_seconds()
    [migration] = pod(resources, "migrate", "Job")["containers"]
    assert migration["envFrom"] == [{"secretRef": {"name": "ai-platform-migration"}}]


def test_backups_go_to_a_volume_that_outlives_the_release(resources):
    spec = pod(resources, "daily-backup")
    [container] = spec["containers"]
    assert {"name": "backups", "mountPath": container["command"][-1]} in container["volumeMounts"]
    assert {"secretRef": {"name": "ai-platform-migration"}} in container["envFrom"]
    assert {"name": "MEDIA_S3_BUCKET", "value": "shop-media"} in container["env"]
    [volume] = [each for each in spec["volumes"] if each["name"] == "backups"]
    claim = resources["PersistentVolumeClaim", volume["persistentVolumeClaim"]["claimName"]]
    assert claim["metadata"]["annotations"] == {"helm.sh/resource-policy": "keep"}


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


def test_the_first_example_needs_no_custom_resources():
    kinds = {kind for kind, _ in rendered(further=())}
    assert kinds == {
        *("Deployment", "PodDisruptionBudget", "Service", "Ingress", "Job"),
        "PersistentVolumeClaim",
    }


def test_every_pod_gets_the_registry_the_nodes_and_the_extra_files(resources):
    for spec in (*(pod(resources, name) for name in OURS), pod(resources, "migrate", "Job")):
        assert spec["imagePullSecrets"] == [{"name": "regcred"}]
        assert spec["nodeSelector"] == {"pool": "shop"}
        assert spec["tolerations"][0]["key"] == "dedicated"
        assert [volume["name"] for volume in spec["volumes"]] == ["tmp", "postgres-ca"]
        assert spec["containers"][0]["volumeMounts"][1]["mountPath"] == "/etc/postgres-ca"


def test_a_pull_secret_may_have_the_form_of_a_pod():
    found = rendered(further=["image: {pullSecrets: [{name: one}, two]}"])
    assert pod(found, "gateway")["imagePullSecrets"] == [{"name": "one"}, {"name": "two"}]


def test_a_tag_of_digits_is_rendered_as_written():
    quoted = rendered(further=['image: {tag: "1.10"}'])
    assert pod(quoted, "gateway")["containers"][0]["image"].endswith("-gateway:1.10")
    given = rendered("--set", "image.tag=20261227")
    assert pod(given, "gateway")["containers"][0]["image"].endswith("-gateway:20261227")


@pytest.mark.parametrize(
    ("values", "named"),
    [
        ("image: {tag: 1.10}", "Quote image.tag"),
        ("image: {tag: 20261227}", "Quote image.tag"),
        ("image: {prefix: your-account}", "prefix"),
        ("image: {pullSecrets: regcred}", "pullSecrets"),
        ("nodeSelectors: {pool: shop}", "nodeSelectors"),
        ("nodeSelector: {spot: true}", "spot"),
        ("services: {llm_worker: {replicas: 3}}", "llm_worker"),
        ("services: {messenger: {replica: 3}}", "replica"),
        ("services: {messenger: {replicas: 9}}", "services.messenger.maxReplicas"),
        ('ingress: {enabled: "false"}', "enabled"),
        ("settings: {PUBLIC_BASE_URL: toko.example.com}", "PUBLIC_BASE_URL"),
        ("settings: {TRUSTED_PROXIES: [10.0.0.0/8]}", "TRUSTED_PROXIES"),
        ("settings: {HTTP_PORT: 8080}", "settings.HTTP_PORT"),
    ],
)
def test_a_wrong_value_is_rejected_by_name(values, named):
    done = helm(further=[*FURTHER, values])
    assert done.returncode != 0
    assert named in done.stderr


def test_no_migration_job_outlives_the_release(resources):
    job = resources["Job", "shop-migrate"]
    assert "hook-succeeded" in job["metadata"]["annotations"]["helm.sh/hook-delete-policy"]
    assert job["spec"]["ttlSecondsAfterFinished"] > 0


KINDS = {
    "v1": "Service",
    "apps/v1": "Deployment",
    "policy/v1": "PodDisruptionBudget",
    "networking.k8s.io/v1": "Ingress",
    "keda.sh/v1alpha1": "ScaledObject",
    "monitoring.coreos.com/v1": "PodMonitor",
}
DISCOVERY = {
    "/version": {"major": "1", "minor": "34", "gitVersion": "v1.34.0"},
    "/api": {"versions": ["v1"]},
    "/apis": {
        "groups": [
            {
                "name": group,
                "versions": [{"groupVersion": f"{group}/{version}", "version": version}],
            }
            for group, version in (each.split("/") for each in KINDS if "/" in each)
        ]
    },
    **{
        f"/apis/{group}" if "/" in group else "/api/v1": {
            "groupVersion": group,
            "resources": [{"name": f"{kind.lower()}s", "kind": kind, "namespaced": True}],
        }
        for group, kind in KINDS.items()
    },
}


class ClusterWithThreeMessengers(BaseHTTPRequestHandler):
    """The part of Kubernetes' API that a dry run of Helm reads."""

    def do_GET(self):
        found = {
            **DISCOVERY,
            "/apis/apps/v1/namespaces/default/deployments/shop-messenger": {
                "apiVersion": "apps/v1",
                "kind": "Deployment",
                "spec": {"replicas": 3},
            },
        }.get(self.path.partition("?")[0])
        self.send_response(200 if found else 404)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(found or {}).encode())


def test_turning_autoscaling_on_keeps_the_running_size():
    with ThreadingHTTPServer(("127.0.0.1", 0), ClusterWithThreeMessengers) as cluster:
        threading.Thread(target=cluster.serve_forever, daemon=True).start()
        try:
            address = f"http://127.0.0.1:{cluster.server_port}"
            found = rendered(
                "--dry-run=server",
                "--is-upgrade",
                "--set=backups.enabled=false",
                "--disable-openapi-validation",
                f"--kube-apiserver={address}",
            )
        finally:
            cluster.shutdown()
    assert found["Deployment", "shop-messenger"]["spec"]["replicas"] == 3
    assert "replicas" not in found["Deployment", "shop-llm-worker"]["spec"]
