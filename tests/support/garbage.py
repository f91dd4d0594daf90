"""A pytest plugin that keeps the garbage collector away from what is imported and collected.

Full collections run between modules. Late in a run one takes seconds, and inside a test that can
outlast a lease, or the time for which PostgreSQL lets a transaction be idle.

It is no part of `conftest.py`, because it must act before that file's imports.
"""

import gc
from collections.abc import Generator

import pytest

_FULL_BETWEEN_MODULES = 20
_FULL_INSIDE_A_MODULE = 200
"""Collections of the middle generation, after which a full one is due."""


def pytest_load_initial_conftests() -> None:
    gc.disable()


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    from shared.observability.process import tune_garbage_collector  # after `gc.disable`

    try:
        return (yield)
    finally:
        gc.freeze()  # or the tuning would first search all of it, for little garbage
        tune_garbage_collector()
        gc.set_threshold(*gc.get_threshold()[:2], _FULL_INSIDE_A_MODULE)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item, nextitem) -> Generator[None]:
    yield
    ends_module = nextitem is not None and nextitem.path != item.path
    if ends_module and gc.get_count()[2] >= _FULL_BETWEEN_MODULES:
        gc.collect()
