"""The tests' polling helper."""

import pytest

from tests.support.waiting import until, until_sync


async def test_the_first_truthy_result_is_returned():
    results = [None, 0, "paid", None, "shipped"]

    async def read():
        return results.pop(0)

    assert await until(read) == "paid"
    assert until_sync(lambda: results.pop(0)) == "shipped"


async def test_a_timeout_names_the_condition_and_what_it_saw():
    texts = ["halo"]
    with pytest.raises(TimeoutError) as timed_out:
        await until(lambda: len(texts) == 2, seconds=0.01)
    assert str(timed_out.value).splitlines() == [
        "waited 0.01 s for: await until(lambda: len(texts) == 2, seconds=0.01)",
        "last result: False",
        "texts = ['halo']",
    ]
    with pytest.raises(TimeoutError, match=r"last result: \[\]"):
        until_sync(list, seconds=0)


async def test_an_error_of_the_condition_is_not_hidden():
    def read():
        raise TimeoutError("its own")

    with pytest.raises(TimeoutError, match=r"^its own$"):
        await until(read)
