import pytest
import pytest_asyncio

from tests.upgrade.release import RELEASE_0_1, RELEASES, install, open_servers, server_folder


def pytest_itemcollected(item):
    """Leave to the long run what a release's class only repeats from the release before it."""
    cls = getattr(item, "cls", None)
    if not hasattr(cls, "on_each_release") or cls.release is RELEASES[-1]:
        return
    name = item.originalname
    classes = (each for each in vars(item.module).values() if isinstance(each, type))
    having = [each.release for each in classes if "release" in vars(each) and hasattr(each, name)]
    if name not in cls.on_each_release and cls.release is not min(having, key=RELEASES.index):
        item.add_marker("whole")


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
