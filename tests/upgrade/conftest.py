import shutil
import tempfile
from pathlib import Path

import pytest
import pytest_asyncio

from tests.upgrade.release import RELEASE_0_1, install, open_servers


@pytest.fixture
def folder():
    """Not pytest's own, which the user that runs PostgreSQL for root may not enter."""
    path = Path(tempfile.mkdtemp(prefix="aip-pg-"))
    path.chmod(0o755)
    yield path
    shutil.rmtree(path)


@pytest.fixture
def release():
    return RELEASE_0_1


@pytest_asyncio.fixture(loop_scope="session")
async def servers(release):
    async with open_servers(release) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def old_data_dir(folder, servers):
    """The data directory that the release left."""
    await install(folder / "old", servers)
    return folder / "old"
