"""A pytest plugin that collects the tests once, and runs them in forked workers.

pytest-xdist would import and collect everything again in each worker, a minute of CPU each.
"""

import multiprocessing
from itertools import groupby
from multiprocessing.connection import wait

import pytest

from tests.support.servers.ports import WORKER

_FORK = multiprocessing.get_context("fork")


def pytest_addoption(parser):
    parser.addoption("--workers", type=int, default=1, help="processes that run the tests")
    parser.addoption(
        "--split-modules", action="store_true", help="give the workers single tests, not modules"
    )


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session):
    option = session.config.option
    if option.workers < 2 or option.collectonly or session.testsfailed:
        return None
    key = id if option.split_modules else (lambda item: item.path)
    groups = [list(items) for _, items in groupby(session.items, key)]
    taken = _FORK.Value("i", 0)
    workers = {}
    for number in range(option.workers):
        reader, writer = _FORK.Pipe(duplex=False)
        process = _FORK.Process(target=_work, args=(session, number, groups, taken, writer))
        process.start()
        writer.close()
        workers[reader] = process
    try:
        _report(session, workers, on_stop=lambda: setattr(taken, "value", len(groups)))
    finally:
        for process in workers.values():
            process.join()
    return True


def _report(session, workers, on_stop):
    """Pass the workers' reports to this process's plugins, until all workers have ended."""
    config = session.config
    running = dict.fromkeys(workers, "no test")
    crashes = []
    while running:
        # A server that a dead worker has left can hold its pipe open.
        wait(running, timeout=1)
        for reader in list(running):
            has_ended = not workers[reader].is_alive()
            for data in _waiting(reader):
                report = config.hook.pytest_report_from_serializable(config=config, data=data)
                running[reader] = report.nodeid
                config.hook.pytest_runtest_logreport(report=report)
            if has_ended:
                last_test = running.pop(reader)
                if code := workers[reader].exitcode:
                    crashes.append(f"a worker ended with {code}, in or after {last_test}")
        if session.shouldfail:
            on_stop()
    if reason := "; ".join(crashes) or session.shouldfail:
        session.shouldfail = reason  # the summary prints it
        raise session.Failed(reason)


def _waiting(reader):
    try:
        while reader.poll():
            yield reader.recv()
    except EOFError:
        return


def _work(session, number, groups, taken, pipe):
    config = session.config
    WORKER.number = number
    WORKER.count = config.option.workers

    class Sender:
        def pytest_runtest_logreport(self, report):
            pipe.send(config.hook.pytest_report_to_serializable(config=config, report=report))

    config.pluginmanager.register(Sender())
    # The parent prints the results, and the files that capture output are still shared with it.
    config.get_terminal_writer().write = lambda *_, **__: None
    capture = config.pluginmanager.getplugin("capturemanager")
    capture.stop_global_capturing()
    capture.start_global_capturing()
    capture.suspend_global_capture()

    items = _claimed(groups, taken)
    item = next(items, None)
    try:
        while item:
            following = next(items, None)  # decides which fixtures are torn down
            config.hook.pytest_runtest_protocol(item=item, nextitem=following)
            item = following
    except KeyboardInterrupt:
        session._setupstate.teardown_exact(None)  # stops the servers


def _claimed(groups, taken):
    while True:
        with taken.get_lock():
            index = taken.value
            taken.value += 1
        if index >= len(groups):
            return
        yield from groups[index]
