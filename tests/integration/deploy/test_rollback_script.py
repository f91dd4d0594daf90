"""The return to the previous release: by `make deploy` itself, and by `make rollback`."""

import pytest

from tests.support.servers.deploy_server import LIVE, START, TRIAL, UPGRADE

MIGRATES = UPGRADE | {"REVISION": "0300"}
RESTORE = "go-back - --never-ran"
DROP = "go-back - --drop-newer-data"
QUESTION = "type yes"


def is_as_before(live):
    return (live.release(), live.schema(), live.is_open()) == ("one", "0105", True)


def test_the_new_release_goes_live_only_after_its_trial(live):
    assert live.deploy(**MIGRATES), live.said
    before = ("build", "stop commerce", "stop daily-backup", "REVOKE", "-T backup", "-T migrate")
    assert live.called(*before, TRIAL, "trial compose run", "DROP DATABASE", "GRANT", START)
    [live_start] = [call for call in live.calls if call.startswith(START)]
    assert "--no-deps" not in live_start
    assert (live.release(), live.schema(), live.is_open()) == ("two", "0300", True)


@pytest.mark.parametrize(
    ("fault", "is_restored"),
    [
        ({"RELEASE": "crashes"}, True),
        ({"RELEASE": "hangs"}, True),
        ({"WAHA": "crashes"}, True),
        ({"SIGNAL": "HUP", "SIGNAL_AT": "-T migrate"}, True),
        ({"FAILS": "-T migrate"}, False),
        ({"RELEASE": "mute", "REVISION": ""}, False),
    ],
    ids=str,
)
def test_a_failed_upgrade_is_undone(live, fault, is_restored):
    assert not live.deploy(**MIGRATES | fault)
    assert "The previous release is running again" in live.said
    assert is_as_before(live)
    assert (live.called(RESTORE, "GRANT", START), live.called("go-back")) == (is_restored,) * 2
    assert all("--no-deps" in call for call in live.calls if START in call)
    assert live.sessions() == ["one"] * (2 if "WAHA" in fault else 1)


@pytest.mark.parametrize(
    ("fault", "target"),
    [
        ({"SIGNAL": "KILL", "SIGNAL_AT": "self-test"}, "deploy"),
        ({"RELEASE": "mute", "FAILS": "go-back"}, "rollback"),
    ],
)
def test_an_upgrade_that_was_not_undone_is_undone_by_the_next_run(live, fault, target):
    assert not live.deploy(**MIGRATES | fault)
    assert (live.schema(), live.is_open()) == ("0300", False)
    assert "SIGNAL" in fault or "run 'make rollback' to start it" in live.said

    assert live.make(target, **MIGRATES, SKIP="chat"), live.said
    assert not live.called("self-test")
    if target == "deploy":
        assert live.called(RESTORE, "GRANT", "REVOKE", "-T backup", "-T migrate", TRIAL)
        assert (live.release(), "ROLLBACK_TAG" in live.settings()) == ("two", False)
        assert live.make("rollback", **LIVE, DROP_NEWER_DATA="1"), live.said
    assert is_as_before(live)


def test_a_release_that_has_gone_live_is_not_undone_unasked(live):
    assert not live.deploy(**MIGRATES, FAILS="--scale gateway=1 END")
    assert "Or run 'make rollback'" in live.said
    assert (live.schema(), live.is_open(), live.called("go-back")) == ("0300", True, False)


def test_a_failed_build_leaves_a_rollback_in_place(live):
    assert not live.deploy(**LIVE, RELEASE="crashes")
    assert not live.deploy(**UPGRADE, FAILS="compose build")
    assert live.settings()["ROLLBACK_TAG"] == "ai-platform-deployed"


def test_a_rollback_drops_newer_data_only_when_told_to(live):
    def keeps_running():
        return (live.release(), live.schema(), live.called(DROP)) == ("two", "0300", False)

    assert live.deploy(**MIGRATES)
    assert not live.make("rollback", **LIVE)
    assert "Orders: 2" in live.said
    assert "make rollback DROP_NEWER_DATA=1" in live.said
    assert (keeps_running(), live.called("stop")) == (True, False)
    assert not live.answer("rollback", answers=[(QUESTION, "y")], **LIVE)
    assert (keeps_running(), live.called("stop")) == (True, False)

    # an order arrives while the question is open
    answers = [(QUESTION, "yes"), (QUESTION, "no")]
    assert not live.answer("rollback", answers=answers, **LIVE, LATE_ORDERS="3")
    assert "Orders: 3" in live.said
    assert (keeps_running(), live.called("compose stop", "start commerce")) == (True, True)
    assert not live.make("rollback", **LIVE, DROP_NEWER_DATA="1", BACKUP_TEXT="damaged")
    assert (keeps_running(), live.called("compose stop", "start commerce")) == (True, True)

    assert live.answer("rollback", answers=[(QUESTION, "yes")], **LIVE), live.said
    assert live.called("compose stop", "-T backup END", DROP, "flushall", START)
    assert is_as_before(live)
    assert [name[:20] for name in live.backups()] == [
        "before-rollback-0300",
        "before-upgrade-0105-",
    ]


def test_a_rollback_needs_the_backup_from_before_the_upgrade(live):
    assert live.deploy(**MIGRATES)
    (live.path / "backups" / live.backups()[0]).unlink()
    assert not live.make("rollback", **LIVE, DROP_NEWER_DATA="1")
    assert ("needs a backup of schema 0105" in live.said, live.called("stop")) == (True, False)


def test_a_rollback_on_the_same_schema_keeps_the_data_and_the_scale(live):
    assert live.deploy(**UPGRADE)
    assert live.make("rollback", **LIVE, WORKERS="1 2"), live.said
    assert (live.release(), live.called("go-back")) == ("one", False)
    assert live.called("--scale llm-worker=2")
    assert not live.called("stop waha")
    assert not live.make("rollback", **LIVE)
    assert ("no earlier release" in live.said, live.release()) == (True, "one")


def test_an_empty_folder_has_nothing_to_roll_back(server):
    assert not server.make("rollback")
    assert "Nothing is installed" in server.said
    assert server.is_untouched()


def test_waha_goes_back_with_its_sessions_from_before_the_upgrade(live):
    assert live.deploy(**LIVE, WAHA="two"), live.said
    assert live.called("pull waha:two", "self-test", "stop waha", "tar -c", "GRANT", START)
    [saved] = (live.path / "backups").glob("waha-*")
    assert (set(live.sessions()), saved.stat().st_mode & 0o777) == ({"one", "two"}, 0o600)

    assert live.make("rollback", **LIVE, WAHA="two"), live.said
    assert (live.running("waha"), live.sessions()) == ("sha256:waha-one", ["one", "one"])

    assert live.deploy(**LIVE, WAHA="two"), live.said
    assert live.running("waha") == "sha256:waha-two"
    assert live.deploy(**UPGRADE, WAHA="two"), live.said
    assert not list((live.path / "backups").glob("waha-*"))


def test_waha_is_not_replaced_unless_its_sessions_were_saved(live):
    assert not live.deploy(**UPGRADE, WAHA="two", FAILS="tar -c")
    assert (is_as_before(live), live.running("waha")) == (True, "sha256:waha-one")
    assert not list((live.path / "backups").glob("waha-*"))


def test_the_database_servers_are_never_downgraded(live):
    def versions():
        return {live.running(name).split(":")[1] for name in ("postgres", "redis", "rabbitmq")}

    assert live.deploy(**UPGRADE, PINNED="4.3.10"), live.said
    assert not live.called("volume rm")
    assert live.make("rollback", **LIVE, PINNED="4.3.10"), live.said
    assert versions() == {"4.3.10"}

    assert live.deploy(**UPGRADE, PINNED="4.3.9"), live.said
    assert (versions(), live.settings()["REDIS_IMAGE"]) == ({"4.3.10"}, "redis:4.3.10")

    assert live.deploy(**UPGRADE, PINNED="4.5.0"), live.said
    assert (versions(), "REDIS_IMAGE" in live.settings()) == ({"4.5.0"}, False)
    assert live.called("pull redis:4.5.0", "volume rm ai-platform_rabbitmq", START)


def test_a_version_that_cannot_be_read_stays(live):
    assert live.deploy(**UPGRADE, PINNED="5.0.0", FAILS="redis-server --version"), live.said
    assert (live.running("redis"), live.running("postgres")) == ("redis:4.3.5", "postgres:5.0.0")
