"""Who may enter the shops, recorded outside each backup so that a restore revives nobody.

The record lies beside the daily files, and in the index of each upload. It holds no secret.
"""

import os
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path
from typing import Any, Final
from uuid import UUID

import asyncpg
from pydantic import BaseModel, ValidationError

from ai_platform.errors import CommandFailed
from shared.persistence.connect import connect

# ruff: noqa: S608 - the statements are built from constants

FILE_NAME: Final = "access.json"
_DIGEST: Final = "encode(sha256(convert_to({}, 'UTF8')), 'hex')"
# The rows are read as JSON because the upload before a migration meets an older schema.
_READ: Final = f"""
    SELECT jsonb_build_object(
        'at', platform_now(),
        'shops', ARRAY(SELECT id FROM tenants),
        'members', ARRAY(
            SELECT jsonb_build_object(
                'tenant_id', tenant_id, 'id', id, 'active', active, 'role', role,
                'preset', m -> 'preset', 'rights', m -> 'rights', 'sees', m -> 'sees',
                'team', m -> 'team', 'password', {_DIGEST.format("m ->> 'password_hash'")})
            FROM (SELECT *, to_jsonb(memberships) AS m FROM memberships) members
            ORDER BY tenant_id, id),
        'keys', ARRAY(
            SELECT jsonb_build_object('id', id, 'revoked_at', revoked_at, 'expires_at', expires_at)
            FROM api_keys ORDER BY id))::text
    """
_LATER_MEMBERS: Final = """
    SELECT * FROM jsonb_to_recordset(CAST(CAST($1 AS text) AS jsonb) -> 'members') AS later (
        tenant_id uuid, id uuid, active boolean, role text, preset text, rights text[], sees text,
        team text, password text)
    """
_SHOPS: Final = """
    SELECT CAST(jsonb_array_elements_text(CAST(CAST($1 AS text) AS jsonb) -> 'shops') AS uuid)
    """
_IS_OURS: Final = f"SELECT EXISTS (SELECT FROM tenants WHERE id IN ({_SHOPS}))"
_REVOKE_KEYS: Final = f"""
    WITH later AS (
        SELECT * FROM jsonb_to_recordset(CAST(CAST($1 AS text) AS jsonb) -> 'keys')
            AS later (id uuid, revoked_at timestamptz, expires_at timestamptz)
        WHERE revoked_at IS NULL
    ), shortened AS (
        UPDATE api_keys k SET expires_at = later.expires_at FROM later
        WHERE later.id = k.id AND later.expires_at < coalesce(k.expires_at, 'infinity')
    )
    UPDATE api_keys SET revoked_at = platform_now()
    WHERE revoked_at IS NULL AND (tenant_id IS NULL OR tenant_id IN ({_SHOPS}))
      AND id NOT IN (SELECT id FROM later)
    RETURNING name
    """
_DEACTIVATE: Final = f"""
    UPDATE memberships SET active = false, version = version + 1
    WHERE active AND tenant_id IN ({_SHOPS})
      AND (tenant_id, id) NOT IN (SELECT tenant_id, id FROM ({_LATER_MEMBERS}) later WHERE active)
    RETURNING email
    """
_RANK: Final = "array_position(ARRAY['agent', 'admin', 'owner'], {}.role)"
_LATER_RIGHTS: Final = """(
    later.role, later.preset, coalesce(later.rights, m.rights), coalesce(later.sees, m.sees),
    coalesce(later.team, m.team))"""
# A promotion stays undone: it may be the reason for the restore.
_CHANGE_RIGHTS: Final = f"""
    UPDATE memberships m
    SET (role, preset, rights, sees, team) = {_LATER_RIGHTS}, version = version + 1
    FROM ({_LATER_MEMBERS}) later
    WHERE (m.tenant_id, m.id) = (later.tenant_id, later.id) AND m.active
      AND {_RANK.format("later")} <= {_RANK.format("m")}
      AND (m.role, m.preset, m.rights, m.sees, m.team) IS DISTINCT FROM {_LATER_RIGHTS}
    RETURNING m.email
    """
_LATER_OWNERS_OF_OWNERLESS_SHOPS: Final = f"""
    SELECT * FROM ({_LATER_MEMBERS}) later
    WHERE active AND role = 'owner'
      AND tenant_id NOT IN (SELECT tenant_id FROM memberships WHERE active AND role = 'owner')
    """
# The exception: the steps before have taken away every owner that the backup had.
_PROMOTE_OWNERS: Final = f"""
    UPDATE memberships m
    SET (role, preset, rights, sees, team) = {_LATER_RIGHTS}, active = true, version = version + 1
    FROM ({_LATER_OWNERS_OF_OWNERLESS_SHOPS}) later
    WHERE (m.tenant_id, m.id) = (later.tenant_id, later.id)
    RETURNING m.email
    """
_OWNERLESS_SHOPS: Final = f"""
    SELECT slug FROM tenants
    WHERE id IN (SELECT tenant_id FROM ({_LATER_OWNERS_OF_OWNERLESS_SHOPS}) owners)
    """
_DROP_PASSWORDS: Final = f"""
    UPDATE memberships m SET password_hash = NULL, version = version + 1
    FROM ({_LATER_MEMBERS}) later
    WHERE (m.tenant_id, m.id) = (later.tenant_id, later.id)
      AND {_DIGEST.format("m.password_hash")} <> coalesce(later.password, '')
    RETURNING m.email
    """
_STEPS: Final = (
    (_REVOKE_KEYS, "Keys that stay revoked"),
    (_DEACTIVATE, "Members who stay deactivated"),
    (_CHANGE_RIGHTS, "Members who keep their later rights"),
    (_DROP_PASSWORDS, "Changed passwords, to set again with `ai-platform users set-password`"),
    (_PROMOTE_OWNERS, "Members who stay owners, because their shop would have none"),
    (
        _OWNERLESS_SHOPS,
        "Shops whose owner joined after the backup, to add again with"
        " `ai-platform users add EMAIL --tenant SLUG --name NAME --role owner`",
    ),
)


class Access(BaseModel):
    at: datetime
    shops: set[UUID]
    members: list[dict[str, Any]]
    keys: list[dict[str, Any]]


async def read_access(owner_url: str) -> Access:
    connection = await connect(owner_url)
    try:
        return Access.model_validate_json(await connection.fetchval(_READ))
    finally:
        await connection.close()


def save_access(access: Access, folder: Path) -> None:
    """Write the record if it has changed. An empty database may be waiting for its restore."""
    if not access.shops:
        return
    path = folder / FILE_NAME
    try:
        [saved] = load_access([folder])
    except ValueError, CommandFailed:
        saved = None
    if saved and saved == access.model_copy(update={"at": saved.at}):
        return
    folder.mkdir(mode=0o700, exist_ok=True)
    with (partial := folder / f".{FILE_NAME}").open("w") as file:
        file.write(access.model_dump_json())
        file.flush()
        os.fsync(file.fileno())
    partial.chmod(0o644)  # under Compose, another user restores
    partial.replace(path)


def load_access(folders: Iterable[Path]) -> list[Access]:
    """Return the records that these folders have. Raises `CommandFailed` for a damaged one."""
    found = []
    for path in filter(Path.exists, (folder / FILE_NAME for folder in folders)):
        try:
            found.append(Access.model_validate_json(path.read_bytes()))
        except (OSError, ValidationError) as error:
            raise CommandFailed(
                f"{path} cannot be read. Nothing was changed. If you move it away, members and "
                "keys that were removed after the backup work again"
            ) from error
    return found


async def withdraw_access(
    connection: asyncpg.Connection, records: Iterable[Access], *, since: datetime
) -> list[str]:
    """Take away what the newest record after ``since`` no longer grants, and return the report.

    Run it in the restore's transaction, as the owner. Shops that the record lacks are left alone.
    """
    for access in sorted(records, key=lambda each: each.at, reverse=True):
        record = access.model_dump_json()
        if access.at > since and await connection.fetchval(_IS_OURS, record):
            report = []
            for statement, label in _STEPS:
                if rows := await connection.fetch(statement, record):
                    report.append(f"{label}: {', '.join(sorted(row[0] for row in rows))}.")
            return report
    return [
        "No later record of access was found, so any members and keys that were removed after the"
        " backup work again. Have each owner check them in the review."
    ]
