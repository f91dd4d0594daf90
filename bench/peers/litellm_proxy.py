"""LiteLLM's proxy, in an environment of its own because its dependencies are not in our lock."""

import json
import os
import secrets
import shutil
import subprocess
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path

from bench.peers.bare_model import MAX_TOKENS, MODEL
from bench.platform import ROOT, Process, answers
from tests.support.servers.ports import free_port

VERSION = "1.108.36"
_HOME = ROOT / f".tools/litellm-{VERSION}"
_PYTHON = "3.14"
"""Its dependency fastuuid has no wheel for 3.15."""
# the extra lacks httptools, uvicorn's faster HTTP parser
_PACKAGES = (f"litellm[proxy]=={VERSION}", "httptools")
_ENVIRONMENT = {
    "PYTHONPATH": "",
    "LITELLM_MODE": "PRODUCTION",
    "LITELLM_LOG": "ERROR",
    # without these, it downloads newer copies of files that it ships
    "LITELLM_LOCAL_MODEL_COST_MAP": "True",
    "LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS": "True",
    "LITELLM_LOCAL_AUTOROUTER_PRESETS": "True",
    "LITELLM_LOCAL_BLOG_POSTS": "True",
    "LITELLM_LOCAL_POLICY_TEMPLATES": "True",
}


@dataclass(frozen=True, kw_only=True)
class Proxy:
    process: Process
    port: int
    master_key: str


def ensure_installed() -> None:
    stamp = _HOME / ".installed"
    if stamp.exists():
        return
    path = os.pathsep.join([*os.get_exec_path(), str(ROOT / ".tools/bin")])
    uv = shutil.which("uv", path=path)
    if uv is None:
        raise SystemExit("Installing LiteLLM needs uv. Run: make setup")
    create = ["venv", "--no-project", "--allow-existing", "--python", _PYTHON, str(_HOME)]
    install = ["pip", "install", "--python", str(_HOME / "bin/python"), *_PACKAGES]
    for arguments in (create, install):
        subprocess.run([uv, "--quiet", *arguments], check=True)
    stamp.touch()


async def start_proxy(
    entered: AsyncExitStack, folder: Path, *, model_name: str, model_url: str, workers: int
) -> Proxy:
    """Start a proxy that serves the model at ``model_url`` under the name ``model_name``."""
    master_key = f"sk-{secrets.token_hex(24)}"
    parameters = {
        "model": f"openai/{MODEL}",
        "api_base": model_url,
        "api_key": "not-needed",
        "temperature": 0,
        "max_tokens": MAX_TOKENS,
    }
    settings = {
        "model_list": [{"model_name": model_name, "litellm_params": parameters}],
        "general_settings": {"master_key": master_key},
        "litellm_settings": {"telemetry": False},
    }
    config = folder / f"litellm-{workers}.yaml"
    config.write_text(json.dumps(settings))

    port = free_port()
    process = Process(
        ["--config", str(config), "--host", "127.0.0.1", "--port", str(port),
         "--num_workers", str(workers),
         # so that a worker that is slow under load is not restarted
         "--timeout_worker_healthcheck", "120"],
        config.with_suffix(".log"),
        _ENVIRONMENT,
        program=str(_HOME / "bin/litellm"),
    )  # fmt: skip
    entered.callback(process.stop)
    await answers(process, port, "/health/liveliness")
    return Proxy(process=process, port=port, master_key=master_key)
