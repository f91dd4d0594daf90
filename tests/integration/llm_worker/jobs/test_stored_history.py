"""A job that an earlier release has stored runs, whatever its history holds."""

import pytest

ODD = ["hi", {"role": "user", "text": "x"}, {"content": None}, {"content": ["a"]}]


@pytest.mark.parametrize("pipeline", ["single", "multi"])
@pytest.mark.parametrize("history", [[*ODD, {"role": "ai", "content": "Halo"}], "User: hi"])
async def test_entries_that_are_no_messages_are_skipped(path, pipeline, history):
    context = {"history": history, "is_followup": False}
    job_id = await path.submit("Lagi", pipeline=pipeline, context=context)
    await path.settle()

    assert await path.status(job_id) == "COMPLETED"
    texts = [message["content"] for message in path.llm.requests[0].messages[1:]]
    assert texts == (["Lagi"] if isinstance(history, str) else ["Halo", "Lagi"])
