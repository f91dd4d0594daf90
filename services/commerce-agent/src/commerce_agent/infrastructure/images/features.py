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

_WORDS: Final = 16
_KEYPOINT: Final = np.dtype([("position", "<f2", 2), ("descriptor", "<u2", _WORDS)])
_PHOTO_SIDE, _PHOTO_KEYPOINTS = 400, 500
_IMAGE_SIDE, _IMAGE_KEYPOINTS = 700, 2500
_THUMBNAIL_SCALE: Final = 0.2
_MAX_CANDIDATES: Final = 24
_MAX_DIFFERENT_BITS: Final = 44
_MIN_INLIERS: Final = 5
_MIN_VISIBLE: Final = 0.3
_MIN_SCORE: Final = 0.6
_MAX_ERROR, _MIN_DIFFERENCE = 24, 14
"""Levels out of 255 in any colour channel: between image and photo, and between two photos."""
_MIN_DIFFERENT_AREA: Final = 0.02
"""Two photos that differ in less are copies, and both are found."""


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
        pixels = _decode(data, _IMAGE_SIDE)
        self._pixels = np.zeros((64, 64, 3), np.uint8) if pixels is None else pixels
        self._keypoints = _keypoints(self._pixels, _IMAGE_KEYPOINTS)
        self._by_word = np.full((_WORDS, 1 << 16), -1, np.int16)
        for table, words in zip(self._by_word, self._keypoints["descriptor"].T, strict=True):
            table[words] = np.arange(len(words))
        self._candidates: list[tuple[float, str, tuple[bytes, bytes]]] = []

    def add(self, photos: Mapping[str, tuple[bytes, bytes]]) -> None:
        """Keep the photos that share most keypoints with the image.

        A keypoint that many photos have, such as a watermark's, counts for less.
        """
        stored = [keypoints for keypoints, _ in photos.values()]
        sizes = [len(each) // _KEYPOINT.itemsize for each in stored]
        theirs, ours = self._pairs(np.frombuffer(b"".join(stored), _KEYPOINT))
        shared = np.zeros((len(photos), len(self._keypoints)), bool)
        shared[np.repeat(np.arange(len(photos)), sizes)[theirs], ours] = True
        votes = (shared / np.maximum(shared.sum(axis=0), 1)).sum(axis=1)
        self._candidates += zip(votes, photos, photos.values(), strict=True)
        self._candidates = sorted(self._candidates, reverse=True)[:_MAX_CANDIDATES]

    def paths(self) -> list[str]:
        """Return the photos that the image contains, best first."""
        placed = [each for _, path, data in self._candidates if (each := self._place(path, *data))]
        scores = sorted(((self._score(each, placed), each.path) for each in placed), reverse=True)
        return [path for score, path in scores if score >= _MIN_SCORE]

    def _pairs(self, keypoints: Array) -> Array:
        """Return the indexes of similar keypoints: a row of the given ones, a row of the image's.

        Only descriptors with a 16-bit word in common are compared (multi-index hashing).
        """
        pairs = []
        for table, words in zip(self._by_word, keypoints["descriptor"].T, strict=True):
            found = table[words]
            theirs = np.flatnonzero(found >= 0)
            ours = found[theirs]
            different = keypoints["descriptor"][theirs] ^ self._keypoints["descriptor"][ours]
            bits = np.bitwise_count(different.view(np.uint64)).sum(axis=1)
            pairs.append(np.stack([theirs, ours])[:, bits <= _MAX_DIFFERENT_BITS])
        return np.hstack(pairs)

    def _place(self, path: str, stored: bytes, thumbnail: bytes) -> _Placement | None:
        keypoints = np.frombuffer(stored, _KEYPOINT)
        theirs, ours = np.unique(self._pairs(keypoints), axis=1)
        if len(ours) < _MIN_INLIERS:
            return None
        source = keypoints["position"][theirs].astype(np.float32) * _THUMBNAIL_SCALE
        target = self._keypoints["position"][ours].astype(np.float32)
        matrix, inliers = cv2.estimateAffinePartial2D(source, target)
        if inliers.sum() < _MIN_INLIERS or not 0.5 < np.hypot(*matrix[0, :2]) < 50:
            return None
        return _Placement(path, _read(thumbnail), np.vstack([matrix, (0, 0, 1)]))

    def _score(self, photo: _Placement, rivals: list[_Placement]) -> float:
        """Return the share of a photo that the image shows unchanged, in the worst of its tests.

        The first test covers the photo's edges, so a plain background proves nothing. Each other
        covers where the photo differs from a rival in the same place. That leaves out what the two
        have in common, such as a backdrop, a frame or the pose of two colour variants. The centre
        counts most, because the product is there and a crop takes the margins.
        """
        own, _ = _warp(photo.thumbnail, np.eye(3), photo.thumbnail)
        image, visible = _warp(self._pixels, photo.matrix, own)
        weights = np.outer(*map(np.hanning, visible.shape)) * visible
        edges = cv2.morphologyEx(own, cv2.MORPH_GRADIENT, np.ones((3, 3))).max(axis=2) * weights
        if visible.mean() < _MIN_VISIBLE or not edges.any():
            return 0
        error = np.abs(image - own).max(axis=2)
        score = np.average(error < _MAX_ERROR, weights=edges)
        for rival in rivals if score >= _MIN_SCORE else ():
            other, overlap = _warp(rival.thumbnail, np.linalg.inv(rival.matrix) @ photo.matrix, own)
            difference = np.abs(other - own).max(axis=2)
            differs = weights * overlap * (difference > _MIN_DIFFERENCE)
            is_in_same_place = np.average(overlap, weights=weights) > 0.8
            if is_in_same_place and differs.sum() > _MIN_DIFFERENT_AREA * weights.sum():
                score = min(score, np.average(error < difference / 2, weights=differs))
        return float(score)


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
