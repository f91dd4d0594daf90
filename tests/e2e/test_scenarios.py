"""Written conversations, played on the real path; and that the player notices what is wrong."""

from collections.abc import AsyncIterator, Iterator
from itertools import count
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio

from ai_platform.scenarios.environment import ScenarioEnvironment, open_environment
from ai_platform.scenarios.run import Result, run_scenario
from ai_platform.scenarios.scenario import LoadedScenario, Scenario, ScenarioPhoto, read_folder
from tests.support.servers.postgres import PostgresForTests

FOLDER = Path(__file__).parents[1] / "scenarios"
_IN_CI = (
    *("after_ordering", "basket", "changes", "consent", "delivery", "delivery_areas", "english"),
    *("demo_clothes", "demo_shop", "demo_weights", "refusals", "storefront", "vouchers"),
    *("payment_codes", "payment_methods", "payments"),
)
"""The files about a feature. The others play the same features in the words of more trades."""


def _written() -> Iterator[Any]:
    """CI plays the first scenario of each of its files, and those with a photo."""
    unseen = set(_IN_CI)
    for filed in read_folder(FOLDER):
        messages = (
            each for step in filed.scenario.chat for each in step.customer or step.other or ()
        )
        has_photo = any(isinstance(each, ScenarioPhoto) for each in messages)
        marks = [] if filed.file.stem in unseen or has_photo else [pytest.mark.whole]
        unseen.discard(filed.file.stem)
        yield pytest.param(filed, marks=marks, id=filed.label)
    assert not unseen


_numbers = count()


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def scenario_env(postgres: PostgresForTests) -> AsyncIterator[ScenarioEnvironment]:
    async with postgres.borrow() as made, open_environment(made.settings) as opened:
        yield opened


async def _play(scenario_env: ScenarioEnvironment, filed: LoadedScenario) -> Result:
    return await run_scenario(scenario_env, filed, config="offline", slug=f"toko-{next(_numbers)}")


@pytest.mark.parametrize("filed", list(_written()))
async def test_a_scenario_ends_as_it_is_written(
    scenario_env: ScenarioEnvironment, filed: LoadedScenario
) -> None:
    result = await _play(scenario_env, filed)
    assert (list(result.forbidden), list(result.problems)) == ([], [])


async def test_every_unmet_expectation_is_reported(scenario_env: ScenarioEnvironment) -> None:
    wrong = Scenario.model_validate(
        {
            "title": "Everything is wrong",
            "chat": [
                {"customer": "halo kak"},
                {"reply": ["selamat tinggal"]},
                {"reply_lacks": ["Kopi Braga"]},
                {"staff": "cancels"},
                {"stock": {"KP-CAP-R": 7}},
            ],
            "says": "gratis",
            "never": "/selamat datang/",
            "ends": {
                "orders": [{"status": "paid"}],
                "reserved": {"KP-CAP-R": 1},
                "on_hand": {"KP-CAP-R": 8},
                "owner": "person",
                "customer": {"name": "Sari Wulandari", "address": "Braga"},
            },
        }
    )
    result = await _play(scenario_env, LoadedScenario(scenario=wrong, file=FOLDER / "wrong.yaml"))
    assert result.forbidden == ["/selamat datang/"]
    assert list(result.problems) == [
        "step 2: the reply lacks 'selamat tinggal'",
        "step 3: the reply says 'Kopi Braga'",
        "step 4: staff could not do it: there is no order yet",
        "no answer says 'gratis'",
        "1 orders expected, there are 0: none",
        "reserved: {'KP-CAP-R': 1} expected, found {}",
        "on hand of KP-CAP-R: 8 expected, found 7",
        "the conversation's owner: person expected, found ai",
        "the customer's address lacks 'Braga': None",
    ]
    assert not result.passed
