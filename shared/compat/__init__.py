"""Keep the module paths and names of earlier releases working, with a `DeprecationWarning`.

`aliases.json` is the table. The import hook here serves it, so no stub file stays in the folders
and type checkers see only the current names. Each top-level package imports this one.
"""

import importlib
import inspect
import json
import sys
import warnings
from collections.abc import Mapping, Sequence
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import ModuleType
from typing import Any, Final

_TABLE: Final = json.loads(Path(__file__).with_name("aliases.json").read_bytes())
_RELEASED: Final = "ai_platform.released."
MOVED_MODULES: Final[Mapping[str, str]] = _TABLE["modules"]
RENAMED: Final[Mapping[str, Mapping[str, str]]] = _TABLE["names"]
_OLD_PACKAGES: Final = frozenset(
    old.rsplit(".", depth)[0] for old in MOVED_MODULES for depth in range(1, old.count("."))
)
"""The packages that moved modules were in. Some are gone, and some are one module now."""


class _AliasFinder(MetaPathFinder):
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name in MOVED_MODULES:
            return ModuleSpec(name, _MovedModuleLoader())
        if name not in RENAMED and name not in _OLD_PACKAGES:
            return None
        spec = PathFinder.find_spec(name, path)
        if spec is None:
            return ModuleSpec(name, None, is_package=True) if name in _OLD_PACKAGES else None
        if spec.origin is not None:
            spec.loader = _OldNamesLoader(name, spec.origin)
        return spec


class _MovedModuleLoader(Loader):
    """Gives the old path the same module object as the new one."""

    def exec_module(self, module: ModuleType) -> None:
        old = module.__name__
        _warn(old, MOVED_MODULES[old])
        # the import system returns what is in sys.modules after this call
        sys.modules[old] = importlib.import_module(MOVED_MODULES[old])


class _OldNamesLoader(SourceFileLoader):
    """Loads a module as usual, then adds its old names."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        if module.__name__ in _OLD_PACKAGES:  # Python imports only from what has a path
            vars(module).setdefault("__path__", [])
        if module.__name__ in RENAMED:
            _add_old_names(module, RENAMED[module.__name__])


def _add_old_names(module: ModuleType, names: Mapping[str, str]) -> None:
    own_getattr = vars(module).get("__getattr__")

    def getattr_with_old_names(name: str) -> Any:
        if name in names:
            other_module, _, new = names[name].rpartition(":")
            _warn(f"{module.__name__}.{name}", f"{other_module or module.__name__}.{new}")
            return getattr(importlib.import_module(other_module) if other_module else module, new)
        if name == "__all__":  # for ``import *``
            return [each for each in (*vars(module), *names) if each[0] != "_" and "." not in each]
        if own_getattr is not None:
            return own_getattr(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    vars(module)["__getattr__"] = getattr_with_old_names
    for old, new in names.items():
        owner, _, member = old.partition(".")
        if member:
            kind = getattr(module, owner)
            setattr(kind, member, RenamedMember(old, new, kind))
            if ":" not in new:
                _follow_overrides(kind, member, new)


def _follow_overrides(kind: Any, old: str, new: str) -> None:
    """Let a subclass that overrides a member by its old name override the new one too."""
    own = vars(kind).get("__init_subclass__")

    def init_subclass(cls: Any, /, **options: Any) -> None:
        (own.__get__(None, cls) if own else super(kind, cls).__init_subclass__)(**options)
        if old in vars(cls) and new not in vars(cls):
            _warn(f"{kind.__name__}.{old}", new)
            setattr(cls, new, vars(cls)[old])

    kind.__init_subclass__ = classmethod(init_subclass)


class RenamedMember:
    """The old name of a method or property, or a released one that is defined elsewhere."""

    def __init__(self, old_name: str, new_name: str, kind: type = object) -> None:
        self.old_name = old_name
        self.new_name = new_name
        self._kind = kind

    def definition(self, owner: type) -> Any:
        """Return the function, property or value that the old name stands for."""
        module, _, name = self.new_name.rpartition(":")
        if module:
            return getattr(importlib.import_module(module), name)
        return next(vars(base)[name] for base in owner.__mro__ if name in vars(base))

    def __get__(self, instance: object, owner: type) -> Any:
        if instance is not None:  # tools that list a class's members are not its callers
            _warn(self.old_name, self.new_name)
        member = self.old_name.partition(".")[2]
        # through super(), the new name would lead back to the override that is calling
        is_overridden = inspect.getattr_static(owner, member, self) is not self
        if ":" in self.new_name or is_overridden:
            found = self.definition(self._kind)
            return found.__get__(instance, owner) if hasattr(found, "__get__") else found
        return getattr(owner if instance is None else instance, self.new_name)


def _warn(old: str, new: str) -> None:
    advice = "the platform no longer uses it" if new.startswith(_RELEASED) else f"use {new}"
    # `warnings` skips the import system's own frames, so this points at the caller
    warnings.warn(f"{old} is deprecated; {advice}", DeprecationWarning, stacklevel=3)


sys.meta_path.insert(0, _AliasFinder())
