"""``python -m bench.peers.server MODULE PORT``: ``MODULE.app`` on the server that the gateway runs
on, with the gateway's settings, so that only the applications differ."""

import sys

import uvicorn

from gateway.interface.http.protocol import BoundedHttp
from shared.observability.process import run_tuned


def main() -> None:
    module, port = sys.argv[1:]
    config = uvicorn.Config(
        f"{module}:app",
        host="127.0.0.1",
        port=int(port),
        lifespan="on",
        log_config=None,
        access_log=False,
        server_header=False,
        proxy_headers=False,
        http=BoundedHttp,
        ws="none",
    )
    config.load()
    run_tuned(uvicorn.Server(config).serve())


if __name__ == "__main__":
    main()
