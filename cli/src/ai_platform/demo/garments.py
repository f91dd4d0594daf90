"""Drawing functions for the clothes shop's motifs."""

from ai_platform.demo.canvas import Canvas, darker
from ai_platform.demo.shop import Illustration


def _cut(canvas: Canvas, colour: str, *left: tuple[float, float]) -> None:
    """Draw a symmetric piece of cloth from the outline of its left half."""
    outline = (*left, *((100 - x, y) for x, y in reversed(left)))
    canvas.shape(colour, *outline)
    canvas.line(darker(colour, 0.2), *outline, outline[0], width=0.6)


def _pleats(canvas: Canvas, colour: str, *, top: float, hem: float, count: int) -> None:
    for step in range(count):
        offset = 2 * step / (count - 1) - 1
        canvas.line(darker(colour, 0.2), (50 + 8 * offset, top), (50 + 19 * offset, hem), width=0.5)


def tee(canvas: Canvas, illustration: Illustration) -> None:
    sleeve = ((33, 24), (17, 39), (26, 48), (33, 42))
    _cut(canvas, illustration.colour, (47, 27), (42, 21), *sleeve, (33, 80))
    canvas.line(darker(illustration.colour), (42, 22), (47, 28), (53, 28), (58, 22), width=1.6)


def shirt(canvas: Canvas, illustration: Illustration) -> None:
    sleeve = ((31, 24), (17, 66), (25, 69), (34, 43))
    _cut(canvas, illustration.colour, (43, 19), *sleeve, (33, 79), (48, 82))
    canvas.line(darker(illustration.colour, 0.2), (50, 28), (50, 82), width=0.6)
    _cut(canvas, darker(illustration.colour, 0.12), (43, 17), (39, 23), (44, 32), (50, 26))
    for y in range(35, 78, 10):
        canvas.oval(49, y, 2, 2, illustration.accent)


def batik(canvas: Canvas, illustration: Illustration) -> None:
    shirt(canvas, illustration)
    for y in range(36, 76, 7):
        for x in (36, 42, 54, 60):
            canvas.line(illustration.accent, (x, y + 4), (x + 1, y + 1.5), (x + 4, y), width=0.9)


def dress(canvas: Canvas, illustration: Illustration) -> None:
    sleeve = ((37, 18), (28, 29), (34, 34), (39, 29))
    _cut(canvas, illustration.colour, (50, 24), (44, 16), *sleeve, (41, 44), (25, 81), (42, 84))
    _pleats(canvas, illustration.colour, top=47, hem=82, count=4)
    canvas.box(40.5, 42, 19, 3.5, illustration.accent, corner=1)


def gown(canvas: Canvas, illustration: Illustration) -> None:
    sleeve = ((37, 16), (23, 51), (29, 53), (39, 30))
    _cut(canvas, illustration.colour, (48, 17), (45, 13), *sleeve, (40, 40), (27, 85))
    _pleats(canvas, illustration.colour, top=42, hem=84, count=5)
    canvas.line(illustration.accent, (50, 18), (50, 38), width=0.9)


def trousers(canvas: Canvas, illustration: Illustration) -> None:
    _cut(canvas, illustration.colour, (36, 18), (29, 83), (46, 83), (50, 40))
    canvas.box(35.5, 17, 29, 5, darker(illustration.colour, 0.15), corner=1)
    canvas.oval(49, 18.5, 2, 2, illustration.accent)


def skirt(canvas: Canvas, illustration: Illustration) -> None:
    _cut(canvas, illustration.colour, (39, 22), (26, 81), (42, 83))
    _pleats(canvas, illustration.colour, top=25, hem=81, count=9)
    canvas.box(38.5, 20, 23, 5, darker(illustration.colour, 0.15), corner=1)


def scarf(canvas: Canvas, illustration: Illustration) -> None:
    _cut(canvas, illustration.colour, (35, 48), (22, 68), (50, 84))
    canvas.oval(32, 17, 36, 46, illustration.colour)
    canvas.oval(40, 26, 20, 27, "#f0d5bd")
    canvas.line(darker(illustration.colour), (35, 54), (50, 66), (65, 54), width=0.7)
