"""Setup of the embedded database: roles, database and schema."""

from ai_platform.embedded.environment import DATABASE
from ai_platform.embedded.postgres import SUPERUSER, EmbeddedPostgres
from shared.persistence.connect import connected
from shared.persistence.migrate import migrate
from shared.persistence.provisioning import enable_pgvector
from shared.persistence.roles import OWNER, create_database, create_roles


async def prepare_database(postgres: EmbeddedPostgres) -> None:
    """Create what is missing and migrate. Safe to repeat on every start."""
    await migrate(await create_empty_database(postgres))


async def create_empty_database(postgres: EmbeddedPostgres) -> str:
    """Create the roles and the database if they are missing, and return the owner's URL."""
    async with connected(postgres.url(SUPERUSER, "postgres")) as connection:
        await create_roles(connection)
        await create_database(connection, DATABASE)
    await enable_pgvector(postgres.url(SUPERUSER, DATABASE))
    return postgres.url(OWNER, DATABASE)
