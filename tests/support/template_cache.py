"""Compiled page templates that all processes of a test run share.

The folder lasts for one run, because Jinja notices a changed template, but no changed filter.
"""

import os
import sys
from tempfile import TemporaryDirectory

_VARIABLE = "TEST_TEMPLATE_CACHE"


def make_template_cache() -> TemporaryDirectory[str]:
    """Make the folder for this process and those that it starts."""
    folder = TemporaryDirectory(prefix="compiled-templates-")
    os.environ[_VARIABLE] = folder.name
    return folder


def use_template_cache() -> None:
    """Let the gateway, if it is imported, load the templates that another process compiled."""
    pages = sys.modules.get("gateway.interface.pages")
    if pages and _VARIABLE in os.environ:
        from jinja2 import FileSystemBytecodeCache

        pages._templates.bytecode_cache = FileSystemBytecodeCache(os.environ[_VARIABLE])
