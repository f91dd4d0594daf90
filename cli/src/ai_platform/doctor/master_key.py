"""The check that the master key decrypts every shop's secrets."""

from pydantic import SecretStr
from sqlalchemy.exc import DBAPIError

from ai_platform.doctor.report import Finding, failed, note, ok
from ai_platform.errors import root_cause
from ai_platform.master_key import inspect_keys
from ai_platform.targets import key_ring
from shared.config.settings import DatabaseSettings
from shared.persistence.database import DatabaseUnavailable, open_database
from shared.security.crypto import WeakKey

_SUBJECT = "Master key"


async def check_master_key(url: str, master_key: str, previous: str | None) -> Finding:
    try:
        ring = key_ring(master_key, previous)
        async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
            found = await inspect_keys(database, ring)
    except WeakKey as error:
        return failed(_SUBJECT, str(error))
    except (DatabaseUnavailable, DBAPIError) as error:
        return note(_SUBJECT, f"cannot be checked ({root_cause(error)})")
    if found.problem:
        return failed(_SUBJECT, found.problem)
    if found.rewrapped:
        return note(
            _SUBJECT,
            f"the previous key is still needed by {len(found.rewrapped)} of the shops: "
            "run ai-platform master-key rotate",
        )
    return ok(_SUBJECT, "decrypts every shop's secrets")
