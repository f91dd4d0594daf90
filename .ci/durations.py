"""Print each folder's test time beside its budget, then the slowest: ``durations.py JUNIT_XML...``.

Times include set-up and teardown, and are summed over the workers. A folder that is over its budget
is marked but fails nothing, because machines differ.
"""

import sys
import tomllib
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

SLOWEST = 20
BUDGETS: dict[str, int] = tomllib.loads(Path(__file__).with_name("budgets.toml").read_text())


def folder_of(module: str) -> str:
    """Return the innermost folder that has a budget, or else the module's own top folder."""
    path = module.replace(".", "/")
    budgeted = (folder for folder in BUDGETS if path.startswith(f"{folder}/"))
    return max(budgeted, key=len, default=path.partition("/")[0])


def main() -> None:
    folders = Counter[str]()
    modules = Counter[str]()
    tests = Counter[str]()
    for report in sys.argv[1:]:
        for case in ElementTree.parse(report).iterfind(".//testcase[@name]"):  # noqa: S314 - pytest wrote it
            module = case.attrib["classname"].removeprefix("tests.")
            milliseconds = round(float(case.attrib["time"]) * 1000)
            folders[folder_of(module)] += milliseconds
            modules[module] += milliseconds
            tests[f"{module}.{case.attrib['name']}"] += milliseconds
    sys.stdout.write("\n      Time    Budget  Folder\n")
    for name, milliseconds in folders.most_common():
        budget = BUDGETS.get(name, 0)
        mark = ": over its budget" if milliseconds > budget * 1000 else ""
        sys.stdout.write(f"{milliseconds / 1000:8.1f} s{budget:8} s  {name}{mark}\n")
    for title, times in (("Slowest modules", modules), ("Slowest tests", tests)):
        sys.stdout.write(f"\n{title}\n")
        for name, milliseconds in times.most_common(SLOWEST):
            sys.stdout.write(f"{milliseconds / 1000:8.1f} s  {name}\n")


if __name__ == "__main__":
    main()
