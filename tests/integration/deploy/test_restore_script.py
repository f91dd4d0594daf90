"""`make restore`, with stand-ins for Docker and the server's tools."""

import pytest

from tests.support.servers.deploy_server import DOMAIN, LIVE, START, bucket_answers

STORED = {
    "MASTER_KEY": "old-master",
    "API_KEY_PEPPER": "old-pepper",
    "WAHA_API_KEY": "old-waha",
    "SMTP_HOST": "mail.example.com",
    "PUBLIC_DOMAIN": DOMAIN,
}
OF_THE_LOST_SERVER = "DATABASE_PASSWORD=old\nWAHA_ARM=true\nROLLBACK_TAG=x\nBACKUP_S3_PREFIX=x\n"
ACCESS = {
    "RECOVERY_KEY": "AGE-SECRET-KEY-1OLD",
    "BACKUP_S3_BUCKET": "toko",
    "BACKUP_S3_SECRET_ACCESS_KEY": "a/b+c=",
}
BUCKET = {"STORED_SETTINGS": "".join(f"{k}={v}\n" for k, v in STORED.items()) + OF_THE_LOST_SERVER}


@pytest.mark.parametrize("is_in_file", [False, True])
def test_the_key_and_the_bucket_bring_everything_back(server, is_in_file):
    if is_in_file:
        server.env_file.write_text("".join(f"{k}={v}\n" for k, v in ACCESS.items()))
    assert server.make("restore", **BUCKET, **({} if is_in_file else ACCESS)), server.said
    assert server.called("--only settings", "--only sessions", "postgres", "--from-bucket", START)
    settings = server.settings()
    assert settings.items() >= (STORED | ACCESS).items()
    assert len(settings["DATABASE_PASSWORD"]) == 64
    assert not settings.keys() & {"WAHA_ARM", "ROLLBACK_TAG", "BACKUP_S3_PREFIX"}
    assert server.env_file.stat().st_mode & 0o777 == 0o600
    assert "Left to do" in server.said
    assert not any(ACCESS["RECOVERY_KEY"] in call for call in server.calls)


def test_it_refuses_to_overwrite_a_database(live):
    before = live.env_file.read_bytes()
    assert not live.make("restore", **LIVE, **BUCKET, **ACCESS)
    assert "already has a database, with 1 shop" in live.said
    assert (live.called("restore"), live.env_file.read_bytes()) == (False, before)


def test_it_names_what_it_needs(server):
    assert not server.make("restore", BACKUP_S3_BUCKET="toko")
    assert "needs RECOVERY_KEY" in server.said
    assert server.is_untouched()


@pytest.mark.parametrize("step", ["--only settings", "--only sessions", "--wait postgres"])
def test_a_run_that_failed_is_run_again(server, step):
    assert not server.make("restore", **BUCKET, **ACCESS, FAILS=step)
    assert not server.called(START)
    volumes = LIVE["VOLUMES"] if "postgres" in step else ""
    again = ACCESS if "settings" in step else {}  # they are saved once they have worked
    assert server.make("restore", "BACKUP=older", **BUCKET, **again, VOLUMES=volumes), server.said
    assert sum("--from-bucket --backup older" in call for call in server.calls) == 3
    assert server.settings().items() >= STORED.items()


def test_a_domain_that_still_points_to_the_lost_server_is_the_one_thing_left(server):
    assert not server.make("restore", **BUCKET, **ACCESS, A="198.51.100.7")
    assert "Change the A record" in server.said
    assert "The data is restored" in server.said
    assert server.deploy(None, VOLUMES=LIVE["VOLUMES"], SCHEMA="0105"), server.said


def test_a_wrong_key_is_not_saved(server):
    assert not server.make("restore", **BUCKET, **ACCESS, RIGHT="another")
    assert not server.settings().keys() & ACCESS.keys()


def test_a_mistyped_key_is_asked_for_again(server):
    key = ACCESS["RECOVERY_KEY"]
    first = [*bucket_answers("toko", "a/b+c="), ("Recovery key", "AGE-MISTYPED")]
    second = [("Correct it?", ""), *bucket_answers("", ""), ("Recovery key", key)]
    assert server.answer("restore", answers=first + second, **BUCKET, RIGHT=key), server.said
    assert server.settings().items() >= ACCESS.items()
    assert "AGE-MISTYPED" not in server.said


def test_the_key_of_a_mistaken_deploy_is_not_taken_unasked(live):
    answers = [*bucket_answers("toko", "a/b+c="), ("Recovery key", ACCESS["RECOVERY_KEY"])]
    assert live.answer("restore", answers=answers, **BUCKET), live.said
    assert "that key is a new one" in live.said
    assert live.settings().items() >= ACCESS.items()


def test_a_rehearsal_has_its_own_domain_and_no_sessions(server):
    rehearsal = ("restore", "REHEARSAL=1")
    assert not server.make(*rehearsal, **BUCKET, **ACCESS)
    assert ("domain of its own" in server.said, server.is_untouched()) == (True, True)
    assert not server.make(*rehearsal, f"DOMAIN={DOMAIN}", **BUCKET, **ACCESS)
    assert "shop's own domain" in server.said

    state = BUCKET | ACCESS | {"STANDBY": "rehearsal"}
    assert server.make(*rehearsal, "DOMAIN=latihan.example.com", **state), server.said
    assert server.called("--from-bucket --rehearsal", START)
    assert not server.called("--only sessions")
    assert server.settings()["PUBLIC_DOMAIN"] == "latihan.example.com"
    assert "The address changed" not in server.said
