"""`.env` is read below real variables, and never replaces the keys of existing data."""

import os

import pytest

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from ai_platform.targets import find_target
from shared.config.env_file import PATH_VARIABLE, load_env_file
from shared.security.crypto import WeakKey, new_secret_key


@pytest.fixture
def env_file(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.chdir(tmp_path)
    load_env_file.cache_clear()
    yield tmp_path / ".env"
    load_env_file.cache_clear()


@pytest.fixture
def data_dir(tmp_path):
    folder = DataDir(tmp_path / "data")
    folder.make()
    return folder


def _variables():
    return {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}


def test_real_variables_win_and_empty_lines_set_nothing(env_file):
    env_file.write_text("A=file\nB=file\nC=\n# D=x\nexport E='two words'\nF=${A}-${B}")
    os.environ["A"] = "real"
    assert load_env_file().names == {"B", "E", "F"}
    assert _variables() == {"A": "real", "B": "file", "E": "two words", "F": "real-file"}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_files_saved_on_windows_are_read(env_file, encoding):
    env_file.write_bytes("A=Café\r\nB=2\r\n".encode(encoding))
    load_env_file()
    assert _variables() == {"A": "Café", "B": "2"}


def test_a_bad_line_is_named_without_its_content(env_file, capsys):
    env_file.write_text("A=1\n\nOPENAI_API_KEY: sk-secret\nsk-other\nB=2\n")
    load_env_file()
    assert _variables() == {"A": "1", "B": "2"}
    warnings = capsys.readouterr().err
    assert "line 3 is not NAME=value" in warnings
    assert "line 4 is not NAME=value" in warnings
    assert "sk-" not in warnings


def test_a_folder_of_that_name_is_ignored(env_file, capsys):
    env_file.mkdir()
    assert load_env_file() is None
    assert capsys.readouterr().err == ""


def test_a_named_file_that_is_missing_is_reported(env_file, capsys):
    os.environ[PATH_VARIABLE] = "other.env"
    assert load_env_file() is None
    assert "other.env was not read: No such file" in capsys.readouterr().err


def test_the_file_can_be_switched_off(env_file):
    env_file.write_text("A=1")
    os.environ[PATH_VARIABLE] = ""
    assert load_env_file() is None
    assert "A" not in os.environ


def _write_new_keys(env_file):
    key = new_secret_key()
    env_file.write_text(f"MASTER_KEY={key}\nAPI_KEY_PEPPER={new_secret_key()}\n")
    load_env_file.cache_clear()
    load_env_file()
    return key


def test_a_new_data_directory_stores_the_keys_of_the_file(env_file, data_dir, capsys):
    key = _write_new_keys(env_file)
    credentials.load_or_generate(data_dir)
    assert credentials.load_or_generate(data_dir).master_key == key
    assert capsys.readouterr().err == ""


def test_a_weak_key_is_not_stored(env_file, data_dir):
    env_file.write_text("MASTER_KEY=short")
    with pytest.raises(WeakKey):
        credentials.load_or_generate(data_dir)
    assert credentials.load(data_dir) is None


def test_existing_data_keeps_its_keys_with_a_warning(env_file, data_dir, capsys):
    stored = credentials.load_or_generate(data_dir)
    _write_new_keys(env_file)
    assert credentials.load_or_generate(data_dir) == stored
    assert _variables() == {}
    assert "ignoring MASTER_KEY and API_KEY_PEPPER" in capsys.readouterr().err


def test_a_real_variable_still_replaces_the_stored_key(env_file, data_dir):
    credentials.load_or_generate(data_dir)
    os.environ["MASTER_KEY"] = real = new_secret_key()
    _write_new_keys(env_file)
    credentials.load_or_generate(data_dir)
    assert _variables() == {"MASTER_KEY": real}


@pytest.mark.parametrize("has_own_database", [True, False])
def test_an_external_database_uses_the_file_beside_an_unrelated_data_directory(
    env_file, data_dir, has_own_database
):
    stored = credentials.load_or_generate(data_dir)
    if has_own_database:
        data_dir.cluster.mkdir()
    os.environ["DATABASE_URL"] = "postgresql://app@db/shop"
    key = _write_new_keys(env_file)
    assert find_target(data_dir.path).master_key == (key if has_own_database else stored.master_key)
