"""Released code that the platform no longer uses still works under its old names."""

from importlib import import_module

import pytest

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_check_draft_refuses_values_without_a_fact():
    old = import_module("commerce_agent.domain.services.outgoing_check")
    facts = {
        *old.fixed_facts(["Ongkir Rp10.000"]),
        old.phone_fact("+62 812-3456-7890"),
        old.name_fact("Paket Hemat 2"),
    }

    assert old.check_draft("Paket Hemat 2, ongkir 10rb. Telepon 0812-3456-7890", facts) == []
    assert [each.text for each in old.check_draft("Ongkir Rp5.000", facts)] == ["Rp5.000"]


async def test_the_one_step_graph_runs_a_coroutine():
    async def double(number):
        return 2 * number

    old = import_module("commerce_agent.infrastructure.llm.one_step_graph")
    assert await old.OneStepGraph(double).run(21) == 42
