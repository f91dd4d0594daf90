"""Print the test modules that the changes since a commit can affect, the nearest first.

    python -m tests.changed [COMMIT]

A test module is affected if it or one of its `conftest.py` files imports a changed module,
directly or through others, or names it in a string as a started service is named. Any other
changed file counts as a change of the modules around it and of the tests that name its path.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from functools import cached_property
from pathlib import Path, PurePosixPath

ROOT = Path(__file__).parents[1]
AFFECTS_EVERYTHING = (
    "pyproject.toml",
    "uv.lock",
    "shared/persistence/migrations/",
    "tests/support/hangs.py",  # a plugin, which nothing imports
)
ALWAYS_AFFECTED = ("tests/checks", "tests/compat")
"""These read or import the whole tree."""
_IMPORT_ROOTS = 'src = [".", "cli/src", "services/*/src"]'
_PATH_IN_QUOTES = re.compile(r"""["']([\w./-]+?)/?["'*{]""")


class Project:
    """The Python files of a checkout, and which of them use which."""

    def __init__(self, root):
        self._root = root
        ruff = Path(sys.executable).with_name("ruff")
        options = ("--quiet", "--detect-string-imports", "--min-dots=1", "--config", _IMPORT_ROOTS)
        imports = json.loads(self._run(ruff, "analyze", "graph", *options))
        self._modules = sorted(imports)
        self._users = defaultdict(set)
        for module, imported in imports.items():
            for each in imported:
                self._users[each].add(module)
            folder, _, name = module.rpartition("/")
            if name in ("conftest.py", "__init__.py"):
                self._users[module].update(self._modules_in(folder))

    def changes_since(self, commit):
        """Return the paths that differ from a commit, uncommitted and new files included."""
        changed = self._run("git", "diff", "-z", "--name-only", "--no-renames", commit, "--")
        new = self._run("git", "ls-files", "-z", "--others", "--exclude-standard")
        return sorted(set(f"{changed}{new}".split("\0")) - {""})

    def affected_tests(self, changes):
        """Return the test modules that these paths can affect, the nearest first.

        Nearest are those whose path shares the most words with the changed files and their folders,
        because a feature has one name everywhere, and then those that are the fewest imports away.
        """
        if not changes:
            return []
        reached = dict.fromkeys(module for path in changes for module in self._first_users(path))
        newest = list(reached)
        while newest:
            newest = sorted({user for each in newest for user in self._users[each]} - set(reached))
            reached |= dict.fromkeys(newest)
        is_everything = any(path.startswith(AFFECTS_EVERYTHING) for path in changes)
        for folder in ("tests",) if is_everything else ALWAYS_AFFECTED:
            reached |= dict.fromkeys(self._modules_in(folder))
        tests = [path for path in reached if re.fullmatch(r"tests/(.*/)?test_\w+\.py", path)]
        features = set().union(*map(_words, changes))
        return sorted(tests, key=lambda path: -len(features & _words(path)))

    def _first_users(self, path):
        """Return the modules that a changed file is, or is read by."""
        if path in self._modules:
            return [path, *self._tests_that_name(path)]
        if path.endswith(".py"):  # deleted, so no import resolves to it
            name = PurePosixPath(path).stem
            return [each for each in self._modules if name in (self._root / each).read_text()]
        around = [module for each in self._with_links(path) for module in self._around(each)]
        return [*around, *self._tests_that_name(path)]

    def _around(self, path):
        """Return the modules of the nearest folder that has any. All of `tests` is too many."""
        folders = PurePosixPath(path).parents[:-1]
        found = (self._modules_in(str(each)) for each in folders if str(each) != "tests")
        return next(filter(None, found), [])

    def _with_links(self, path):
        """Return a path and the links to its folders, such as the console's to the guide."""
        folders = (self._root / path).resolve().parents
        return [path, *(link for link in self._links if (self._root / link).resolve() in folders)]

    @cached_property
    def _links(self):
        entries = self._run("git", "ls-files", "--stage").splitlines()
        return [entry.partition("\t")[2] for entry in entries if entry.startswith("120000")]

    def _tests_that_name(self, path):
        return [
            module
            for module, names in self._named_paths.items()
            if any(f"/{name}/" in f"/{path}/" for name in names)
        ]

    @cached_property
    def _named_paths(self):
        """For each test module or helper that reads the checkout, the paths that it quotes."""
        texts = {module: (self._root / module).read_text() for module in self._modules_in("tests")}
        return {
            module: set(_PATH_IN_QUOTES.findall(text))
            for module, text in texts.items()
            if "__file__" in text or "ROOT" in text
        }

    def _modules_in(self, folder):
        return [module for module in self._modules if module.startswith(f"{folder}/")]

    def _run(self, *command):
        return subprocess.run(
            command, cwd=self._root, stdout=subprocess.PIPE, text=True, check=True
        ).stdout


def _words(path):
    """Return the words in the names of a file and its folder, in the singular."""
    file = PurePosixPath(path)
    return {word.removesuffix("s") for word in f"{file.parent.name}_{file.stem}".split("_")}


def main(commit="HEAD"):
    project = Project(ROOT)
    try:
        changes = project.changes_since(commit)
    except subprocess.CalledProcessError:
        sys.exit(f"Cannot compare with {commit!r}. Name a commit or a branch.")
    tests = project.affected_tests(changes)
    sys.stderr.write(f"Files changed since {commit}: {len(changes)}. Test modules: {len(tests)}.\n")
    sys.stdout.writelines(f"{path}\n" for path in tests)


if __name__ == "__main__":
    main(*sys.argv[1:2])
