"""Validate the gateway's OpenAPI document. With a path as argument, also write it there."""

import json
import sys
from collections import Counter
from pathlib import Path
from typing import Any

from openapi_spec_validator import OpenAPIV31SpecValidator

from gateway.main import create_api


def problems(document: dict[str, Any]) -> list[str]:
    """Return what a validator or a client generator would reject."""
    found = [error.message for error in OpenAPIV31SpecValidator(document).iter_errors()]
    schemas = document["components"]["schemas"]
    titles = Counter(schema.get("title", name) for name, schema in schemas.items())
    found += [f"Two schemas are called {title}: rename one" for title, n in titles.items() if n > 1]
    return found


def main() -> None:
    document = create_api().openapi()
    for path in sys.argv[1:]:
        Path(path).write_text(json.dumps(document, indent=2))
    sys.exit("\n".join(problems(document)) or None)


if __name__ == "__main__":
    main()
