"""Annotations are evaluated only on demand, so an import does not show that one is broken."""

import inspect
from importlib import import_module

from tests.support.servers.compose import ROOT


def source_modules():
    for root, pattern in [
        (ROOT, "shared/**/*.py"),
        *((source, "**/*.py") for source in (ROOT / "cli/src", *ROOT.glob("services/*/src"))),
    ]:
        for path in root.glob(pattern):
            parts = path.relative_to(root).with_suffix("").parts
            if not {"migrations", "__main__"} & set(parts):
                yield import_module(".".join(parts).removesuffix(".__init__"))


def definitions(owner, module):
    yield owner
    for name, member in list(vars(owner).items()):
        member = getattr(member, "fget", member) if isinstance(member, property) else member
        member = member.__func__ if isinstance(member, classmethod | staticmethod) else member
        is_definition = inspect.isclass(member) or inspect.isfunction(member)
        if is_definition and (member.__module__, member.__name__) == (module, name):
            yield from definitions(member, module)


def test_every_annotation_can_be_read():
    """A name that only the type checker imports needs quotes, and a method can hide `list`."""
    broken = []
    for module in source_modules():
        for each in definitions(module, module.__name__):
            try:
                inspect.get_annotations(each)
            except (NameError, TypeError) as error:
                broken.append(f"{module.__name__}: {each.__name__}: {error}")

    assert broken == []
