"""Search for known photos inside an image: ORB keypoints place a photo, and its pixels confirm it.

Every function blocks. Stored features depend on `extract`: when it changes, a migration must empty
``image_features``.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

import cv2
import numpy as np

from shared.media.conversion import to_jpeg

cv2.setNumThreads(1)

Array: TypeAlias = np.ndarray[Any, np.dtype[Any]]

_KEYPOINT: Final = np.dtype([("position", "<f2", 2), ("descriptor", "<u2", 16)])
_PHOTO_SIDE, _PHOTO_KEYPOINTS = 400, 500
_QUERY_SIDE, _QUERY_KEYPOINTS = 700, 2500
_THUMBNAIL_SCALE: Final = 0.2
_MAX_CANDIDATES: Final = 24
_MAX_VOTE_BITS: Final = 40
_MIN_INLIERS: Final = 6
_MIN_VISIBLE: Final = 0.3
_MIN_AGREEMENT: Final = 0.6
_COLOUR_TOLERANCE: Final = 24
_MIN_DIFFERENCE: Final = 14
_MIN_DIFFERENT_AREA: Final = 0.02


def extract(data: bytes) -> tuple[bytes, bytes]:
    """Return a photo's keypoints and thumbnail, both empty if it cannot be read."""
    pixels = _decode(data, _PHOTO_SIDE)
    if pixels is None:
        return b"", b""
    options = [cv2.IMWRITE_JPEG_SAMPLING_FACTOR, cv2.IMWRITE_JPEG_SAMPLING_FACTOR_444]
    _, thumbnail = cv2.imencode(".jpg", _resize(pixels, _THUMBNAIL_SCALE), options)
    return _keypoints(pixels, _PHOTO_KEYPOINTS).tobytes(), thumbnail.tobytes()


@dataclass(frozen=True, slots=True)
class _Placement:
    path: str
    thumbnail: Array
    matrix: Array
    """Maps the thumbnail's coordinates to the image's."""


class PhotoSearch:
    """The search in one image. It reads the catalogue in batches and keeps only the candidates."""

    def __init__(self, data: bytes) -> None:
        pixels = _decode(data, _QUERY_SIDE)
        self._pixels = np.zeros((64, 64, 3), np.uint8) if pixels is None else pixels
        self._keypoints = _keypoints(self._pixels, _QUERY_KEYPOINTS)
        self._candidates: list[tuple[float, str, tuple[bytes, bytes]]] = []

    def add(self, photos: Mapping[str, tuple[bytes, bytes]]) -> None:
        """Keep the photos that share most descriptors with the image.

        Only descriptors with one of their 16 words in common are compared (multi-index hashing).
        A descriptor that many photos have, such as a watermark's, counts for less.
        """
        if not photos or not len(self._keypoints):
            return
        each = [np.frombuffer(keypoints, _KEYPOINT) for keypoints, _ in photos.values()]
        theirs = np.concatenate([keypoints["descriptor"] for keypoints in each])
        owners = np.repeat(np.arange(len(each)), [len(keypoints) for keypoints in each])
        ours = self._keypoints["descriptor"].copy()
        shared = np.zeros((len(each), len(ours)), bool)
        for word in range(16):
            table = np.full(1 << 16, -1)
            table[ours[:, word]] = np.arange(len(ours))
            found = table[theirs[:, word]]
            hits = np.flatnonzero(found >= 0)
            bits = np.bitwise_count((theirs[hits] ^ ours[found[hits]]).view(np.uint64)).sum(axis=1)
            hits = hits[bits <= _MAX_VOTE_BITS]
            shared[owners[hits], found[hits]] = True
        votes = (shared / np.maximum(shared.sum(axis=0), 1)).sum(axis=1)
        self._candidates += zip(votes, photos, photos.values(), strict=True)
        self._candidates = sorted(self._candidates, reverse=True)[:_MAX_CANDIDATES]

    def paths(self) -> list[str]:
        """Return the photos that the image contains, best first."""
        placed = [
            each for _, path, photo in self._candidates if (each := self._place(path, *photo))
        ]
        scores = {each.path: self._score(each, placed) for each in placed}
        found = [path for path, score in scores.items() if score >= _MIN_AGREEMENT]
        return sorted(found, key=lambda path: -scores[path])

    def _place(self, path: str, keypoints: bytes, thumbnail: bytes) -> _Placement | None:
        ours, theirs = self._keypoints, np.frombuffer(keypoints, _KEYPOINT)
        if len(theirs) < _MIN_INLIERS:
            return None
        pairs = cv2.BFMatcher(cv2.NORM_HAMMING, crossCheck=True).match(
            theirs["descriptor"].copy().view(np.uint8), ours["descriptor"].copy().view(np.uint8)
        )
        pairs = sorted(pairs, key=lambda pair: pair.distance)[:100]
        if len(pairs) < _MIN_INLIERS:
            return None
        source = theirs["position"][[pair.queryIdx for pair in pairs]].astype(np.float32)
        target = ours["position"][[pair.trainIdx for pair in pairs]].astype(np.float32)
        matrix, inliers = cv2.estimateAffinePartial2D(source * _THUMBNAIL_SCALE, target)
        if inliers.sum() < _MIN_INLIERS or not 0.5 < np.hypot(*matrix[0, :2]) < 50:
            return None
        return _Placement(path, _read(thumbnail), np.vstack([matrix, (0, 0, 1)]))

    def _score(self, photo: _Placement, rivals: list[_Placement]) -> float:
        """Return the share of a photo that the image shows unchanged, in the worst of its tests.

        The first test covers the photo's edges, so a plain background proves nothing. Each other
        covers where the photo differs from a rival in the same place. That leaves out what the two
        have in common, such as a backdrop, a frame or the pose of two colour variants.
        """
        own, _ = _warp(photo.thumbnail, np.eye(3), photo.thumbnail)
        image, visible = _warp(self._pixels, photo.matrix, own)
        edges = cv2.morphologyEx(own, cv2.MORPH_GRADIENT, np.ones((3, 3))).max(axis=2) * visible
        if visible.mean() < _MIN_VISIBLE or not edges.any():
            return 0
        error = np.abs(image - own).max(axis=2)
        shares = [np.average(error < _COLOUR_TOLERANCE, weights=edges)]
        for rival in rivals:
            other, overlap = _warp(rival.thumbnail, np.linalg.inv(rival.matrix) @ photo.matrix, own)
            difference = np.abs(other - own).max(axis=2)
            differs = visible & overlap & (difference > _MIN_DIFFERENCE)
            if differs.mean() > _MIN_DIFFERENT_AREA:
                shares.append((error < difference / 2)[differs].mean())
        return float(min(shares))


def _decode(data: bytes, side: int) -> Array | None:
    """Decode an image and scale it to the area of a square with this side."""
    jpeg = to_jpeg(data, side=side * 2, quality=95)
    if jpeg is None or min((pixels := _read(jpeg)).shape[:2]) < 32:
        return None
    return _resize(pixels, min(4, side / (pixels.size / 3) ** 0.5))


def _read(jpeg: bytes) -> Array:
    return np.asarray(cv2.imdecode(np.frombuffer(jpeg, np.uint8), cv2.IMREAD_COLOR))


def _resize(pixels: Array, scale: float) -> Array:
    method = cv2.INTER_AREA if scale < 1 else cv2.INTER_CUBIC
    return cv2.resize(pixels, None, fx=scale, fy=scale, interpolation=method)


def _keypoints(pixels: Array, count: int) -> Array:
    """Pick keypoints evenly over places and sizes, or text and logos would take them all."""
    grey = cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY)
    orb = cv2.ORB.create(count * 10, edgeThreshold=16, fastThreshold=5)
    taken: dict[tuple[int, int, int], int] = {}
    ranked = []
    for point in sorted(orb.detect(grey), key=lambda point: -point.response):
        cell = (point.octave, int(point.pt[0] / point.size), int(point.pt[1] / point.size))
        taken[cell] = taken.get(cell, 0) + 1
        ranked.append((taken[cell], point))
    ranked.sort(key=lambda each: each[0])
    points, descriptors = orb.compute(grey, [point for _, point in ranked[:count]])
    keypoints = np.zeros(len(points), _KEYPOINT)
    if points:
        keypoints["position"] = [point.pt for point in points]
        keypoints["descriptor"] = descriptors.view(np.uint16)
    return keypoints


def _warp(pixels: Array, matrix: Array, frame: Array) -> tuple[Array, Array]:
    """Draw an image in a frame that ``matrix`` maps to it. Also return the part that it covers."""
    scale = float(np.clip(2 / np.hypot(*matrix[0, :2]), 0.1, 1))
    pixels = _resize(pixels, scale)
    # `matrix` counts from a pixel's corner, OpenCV from its centre
    matrix = matrix[:2] * scale
    matrix[:, 2] += (matrix[:, 0] + matrix[:, 1] - 1) / 2
    size, flags = frame.shape[1::-1], cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    drawn = cv2.warpAffine(pixels, matrix, size, flags=flags, borderMode=cv2.BORDER_REPLICATE)
    covered = cv2.warpAffine(np.ones(pixels.shape[:2], np.float32), matrix, size, flags=flags)
    return cv2.GaussianBlur(drawn.astype(np.float32), (0, 0), 1), covered > 0.9
