"""The INSERT of docs/development/add-a-prompt-template.md is all that a new template needs."""

from tests.support.llm.job_path import JobPath
from tests.support.recipe import recipe


async def test_a_job_uses_a_template_added_by_plain_insert(path: JobPath) -> None:
    [insert] = recipe("add-a-prompt-template")
    await path.db.execute(insert.text)
    try:
        job_id = await path.submit(template_name="cashier", variables={"shop": "Kopi Braga"})
        await path.settle()
    finally:  # platform rows outlive the test
        await path.db.execute("DELETE FROM prompt_templates WHERE name = 'cashier'")

    assert await path.status(job_id) == "COMPLETED"
    system = path.llm.requests[-1].body["messages"][0]
    assert system["content"] == "You are the cashier of Kopi Braga."
