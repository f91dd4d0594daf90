"""The settings of the services that ``ai-platform up`` starts, as environment variables."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from ai_platform.embedded.credentials import Credentials
from ai_platform.embedded.options import UpOptions
from ai_platform.embedded.postgres import EmbeddedPostgres
from shared.config.env_file import PATH_VARIABLE
from shared.kernel.demo import COFFEE_SHOP
from shared.persistence.roles import OWNER, RUNTIME

DATABASE = "ai_platform"
SERVICES = ("commerce-agent", "llm-worker", "messenger")
"""The services whose heartbeats `/ready` requires."""
_TRUE = ("1", "true", "t", "yes", "y", "on")
_SEEDING = ("WAHA_SERVER_URL", "MIDTRANS_SERVER_KEY", "XENDIT_SECRET_KEY")


@dataclass(frozen=True, kw_only=True)
class Addresses:
    """The PostgreSQL and Redis URLs, of the embedded servers or from the environment."""

    database: str
    migration: str | None
    """The owner's address; ``None`` when the operator runs migrations by themselves."""
    redis: str

    @classmethod
    def embedded_database(cls, postgres: EmbeddedPostgres, *, redis: str) -> Addresses:
        return cls(
            database=postgres.url(RUNTIME, DATABASE),
            migration=postgres.url(OWNER, DATABASE),
            redis=redis,
        )


def has_simulator(inherited: Mapping[str, str]) -> bool:
    """Under ``up`` the simulator is on, unless SIMULATOR_ENABLED is set to something else."""
    return (inherited.get("SIMULATOR_ENABLED") or "true").strip().lower() in _TRUE


def service_environment(
    inherited: Mapping[str, str],
    options: UpOptions,
    addresses: Addresses,
    credentials: Credentials,
    run_dir: Path,
) -> dict[str, str]:
    """Return the environment of the web and worker processes.

    The operator's variables (model keys, WAHA, pacing, master key) are preserved. Those that follow
    from the command line and the started servers are overridden.
    """
    defaults = {
        "MASTER_KEY": credentials.master_key,
        "API_KEY_PEPPER": credentials.api_key_pepper,
        "RECOVERY_KEY": credentials.recovery_key or "",
        "PUBLIC_BASE_URL": options.base_url,
        "LANGSMITH_TRACING": "false",  # conversations leave this machine only when asked to
    }
    overrides = {
        "DATABASE_URL": addresses.database,
        "REDIS_URL": addresses.redis,
        "HTTP_HOST": options.host,
        "HTTP_PORT": str(options.port),
        "MEDIA_DIR": str(options.data_dir.media),
        "SIMULATOR_ENABLED": "true" if has_simulator(inherited) else "false",
        "DEMO_ENABLED": "true" if options.demo and options.is_private else "false",
        "RUN_DIR": str(run_dir),
        "METRICS_PORT": "",  # the processes cannot share one; the gateway's /metrics has them all
        "READY_SERVICES": ",".join(SERVICES),
        "LOG_FORMAT": "json",
        "PYTHONUNBUFFERED": "1",
        PATH_VARIABLE: "",  # `.env` is already part of what is inherited
    }
    if options.demo and any(map(inherited.get, _SEEDING)):
        # seed the WhatsApp number and payment accounts into the demo shop by default
        defaults["DEFAULT_TENANT"] = COFFEE_SHOP
    set_by_operator = {name: value for name, value in inherited.items() if value}
    return {**defaults, **set_by_operator, **overrides}
