"""The lock file must install anywhere: it names only the public index, and needs no compiler."""

import re
import tomllib
from pathlib import Path

import pytest
from packaging.markers import Marker
from packaging.tags import compatible_tags, cpython_tags
from packaging.utils import parse_wheel_filename

LOCK = Path(__file__).parents[2] / "uv.lock"
PUBLIC = {"https://pypi.org", "https://files.pythonhosted.org"}


def test_the_lock_file_names_no_host_but_the_public_index() -> None:
    assert set(re.findall(r"https?://[^/\"\s]+", LOCK.read_text())) == PUBLIC


OLDEST_GLIBC_MINOR = 35
"""That of Ubuntu 22.04. Debian 12 has glibc 2.36."""
PYTHON = tuple(map(int, LOCK.with_name(".python-version").read_text().split(".")))


def run_time_packages(packages, machine):
    """Return the names of what the platform installs on Linux, with all of its extras."""
    linux = {"sys_platform": "linux", "os_name": "posix", "platform_machine": machine}
    todo = [("ai-platform", each) for each in packages["ai-platform"]["optional-dependencies"]]
    reached = set()
    while todo:
        name, extra = todo.pop()
        if (name, extra) in reached:
            continue
        reached.add((name, extra))
        optional = packages[name].get("optional-dependencies", {}).get(extra, ())
        for each in (*packages[name].get("dependencies", ()), *optional):
            if "marker" not in each or Marker(each["marker"]).evaluate(linux):
                todo += [(each["name"], wanted) for wanted in each.get("extra", [None])]
    return {name for name, _ in reached} - {"ai-platform"}


@pytest.mark.parametrize("machine", ["x86_64", "aarch64"])
def test_each_run_time_package_has_a_wheel_for_debian_12_and_ubuntu_22_04(machine):
    platforms = [f"manylinux_2_{minor}_{machine}" for minor in range(5, OLDEST_GLIBC_MINOR + 1)]
    platforms += [f"manylinux{year}_{machine}" for year in (1, 2010, 2014)]
    usable = {*cpython_tags(PYTHON, platforms=platforms), *compatible_tags(PYTHON, None, platforms)}
    packages = {each["name"]: each for each in tomllib.loads(LOCK.read_text())["package"]}

    def has_wheel(name):
        files = [wheel["url"].rpartition("/")[2] for wheel in packages[name].get("wheels", ())]
        return any(parse_wheel_filename(file)[3] & usable for file in files)

    names = run_time_packages(packages, machine)
    assert "asyncpg" in names
    assert [name for name in sorted(names) if not has_wheel(name)] == []
