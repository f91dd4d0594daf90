"""``python -m bench.peers.server MODULE PORT``: ``MODULE.app`` on the server that the gateway runs
on, with the gateway's settings, so that only the applications differ."""

import asyncio
import sys
from importlib import import_module

from gateway.interface.http.server import serve_http
from shared.config.settings import HttpSettings
from shared.observability.process import run_tuned


def main() -> None:
    module, port = sys.argv[1:]
    settings = HttpSettings(http_host="127.0.0.1", http_port=int(port))
    run_tuned(serve_http(import_module(module).app, settings, asyncio.Event()))


if __name__ == "__main__":
    main()
