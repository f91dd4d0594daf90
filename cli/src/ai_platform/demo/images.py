"""Deterministically generated product illustrations for the demo shops.

Images are drawn at twice their size and scaled down, which smooths edges.
"""

import io
from pathlib import Path

from PIL import Image

from ai_platform.demo.canvas import Canvas, darker, lighter, mix
from ai_platform.demo.motifs import MOTIFS
from ai_platform.demo.shop import DemoProduct, Illustration

SIDE = 512
"""Pixels."""

_SCALE = 2
_CREAM = "#f6ead8"


def draw(picture: Illustration) -> bytes:
    """Return the illustration as a JPEG.

    Raises:
        KeyError: the motif is unknown.
    """
    motif = MOTIFS[picture.motif]
    image = Image.new("RGB", (SIDE * _SCALE, SIDE * _SCALE), mix(picture.colour, _CREAM, 0.8))
    canvas = Canvas(image)
    canvas.oval(6, 6, 88, 88, lighter(picture.colour, 0.62))
    canvas.oval(20, 80, 60, 7, darker(picture.colour, 0.1))
    motif(canvas, picture)
    out = io.BytesIO()
    image.reduce(_SCALE).save(out, "JPEG", quality=88)
    return out.getvalue()


def draw_missing(products: tuple[DemoProduct, ...], folder: Path) -> None:
    """Draw the images that are missing from ``folder``."""
    folder.mkdir(parents=True, exist_ok=True)
    for product in products:
        for colour, illustration in product.illustrations.items():
            path = folder / product.image_name(colour)
            if not path.exists():
                draft = path.with_suffix(".tmp")
                draft.write_bytes(draw(illustration))
                draft.replace(path)
