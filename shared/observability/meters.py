"""Lock-free Prometheus counters and histograms for hot paths.

They skip the library's lock and checks, so use them only from the event loop's thread.
"""

from bisect import bisect_left
from typing import Any

import prometheus_client


class Counter(prometheus_client.Counter):
    _value: Any

    def inc(self, amount: float = 1, exemplar: object = None) -> None:
        self._value._value += amount


class Histogram(prometheus_client.Histogram):
    def observe(self, amount: float, exemplar: object = None) -> None:
        self._sum._value += amount
        self._buckets[bisect_left(self._upper_bounds, amount)]._value += 1
