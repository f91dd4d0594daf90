"""A pytest plugin that keeps the garbage collector away from what is imported and collected.

It is no part of `conftest.py`, because it must act before that file's imports.
"""

import gc
from collections.abc import Generator

import pytest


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
