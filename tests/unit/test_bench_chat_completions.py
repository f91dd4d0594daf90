"""The chat completions benchmark compares with the faster peer and times a stream's first text."""

from urllib.parse import urlsplit

from bench.peers.stubs import STREAM_PAUSE_SECONDS
from bench.scenarios.chat_completions import Endpoint, rate_ratio
from bench.scenarios.in_flight import model_and_waha


def test_the_ratio_is_to_the_setup_with_the_higher_median_rate():
    figures = {
        ("ours", "rate"): [400, 300, 500],
        ("litellm_1_worker", "rate"): [50, 200, 50],
        ("litellm_2_workers", "rate"): [100, 100, 100],
    }

    ratio = rate_ratio(figures)

    assert (ratio.value, ratio.lo, ratio.hi, ratio.note) == (4, 3, 5, "litellm_2_workers")


async def test_the_first_token_is_timed_before_the_rest_of_the_stream():
    async with model_and_waha(0) as stubs:
        stub = Endpoint(port=urlsplit(stubs.model_url).port)
        streams = await stub.first_tokens(3)

    assert len(streams.latencies) == 3
    assert min(streams.latencies) < STREAM_PAUSE_SECONDS
