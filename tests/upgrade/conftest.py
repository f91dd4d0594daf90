import pytest
import pytest_asyncio

from tests.upgrade.release import RELEASE_0_1, install, open_servers, server_folder


@pytest.fixture
def folder():
    with server_folder() as path:
        yield path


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
