"""Input that a job cannot use is refused, with the name of its field."""

from tests.support.gateway.app import a_key
from tests.support.llm.job_api import file_part, image_part, user

HI = [user("Hai")]
CALL = {"id": "a", "type": "function", "function": {"name": "f", "arguments": "{}"}}
CALLED = {"role": "assistant", "tool_calls": [CALL]}
TOOL = {"type": "function", "function": {"name": "f"}}
LINK = {"type": "image_url", "image_url": {"url": "https://toko.example/a.png"}}
ANY_JSON = {"type": "json_object"}


def with_schema(schema):
    return {"type": "json_schema", "json_schema": {"name": "a", "schema": schema}}


async def test_unusable_input_is_refused_by_name(http, gateway_db, shop):
    key = await a_key(gateway_db, shop)
    cases = [
        ({}, "#/prompt"),
        ({"prompt": "Hai", "messages": HI}, "#/prompt"),
        ({"messages": [user(" ")]}, "#/messages"),
        ({"messages": [{"role": "bot", "content": "Hai"}]}, "#/messages/0/role"),
        ({"messages": [{"role": "user"}]}, "#/messages/0/content"),
        ({"messages": [user({"type": "input_audio"})]}, "#/messages/0/content/0/type"),
        ({"messages": [user({"type": "file"})]}, "#/messages/0/content/0/file"),
        ({"messages": [user(LINK)]}, "#/messages/0/content/0/image_url/url"),
        ({"messages": [user(*[image_part()] * 11)]}, "#/messages"),
        ({"messages": [user("x" * 1_000_001)]}, "#/messages"),
        ({"messages": [user(image_part()) | {"role": "system"}]}, "#/messages/0/content"),
        ({"messages": [user("Baca", file_part(b"PK no pdf"))]}, "messages[0].content[1]"),
        ({"messages": [user(file_part(b"%PDF-1.4 broken"))]}, "messages[0].content[0]"),
        ({"prompt": "a\0b"}, "#/prompt"),
        ({"messages": [*HI, {"role": "user", "content": "a\0b"}]}, "#/messages/1/content"),
        ({"prompt": "Hai", "variables": {"a\0b": 1}}, "#/variables"),
        ({"prompt": "Hai", "context": {"a": [[[[[[[[[[["\0"]]]]]]]]]]]}}, "#/context/a" + "/0" * 8),
        ({"messages": [*HI, CALLED, *HI]}, "#/messages/2"),
        (
            {"messages": [*HI, {"role": "tool", "tool_call_id": "a", "content": "1"}]},
            "#/messages/1/tool_call_id",
        ),
        ({"messages": HI, "context": {"history": HI}}, "#/context/history"),
        ({"messages": HI, "variables": {"a": 1}}, "#/variables"),
        ({"messages": HI, "pipeline": "multi", "template_name": "a"}, "#/template_name"),
        (
            {"messages": [*HI, {"role": "assistant", "content": "Ya"}], "pipeline": "multi"},
            "messages",
        ),
        ({"prompt": "Hai", "context": {"history": [user(image_part())] * 11}}, "#/context/history"),
        ({"prompt": "Hai", "context": {"history": "Halo"}}, "#/context/history/0"),
        ({"prompt": "Hai", "context": {"history": [*HI, "Halo"]}}, "#/context/history/1"),
        (
            {"prompt": "Hai", "context": {"history": [user(LINK)]}},
            "#/context/history/0/content/0/image_url/url",
        ),
        ({"prompt": "Hai", "template_version": 9}, "template_version"),
        ({"prompt": "Hai", "template_version": 1, "pipeline": "multi"}, "template_version"),
        ({"prompt": "Hai", "tools": [TOOL], "pipeline": "multi"}, "tools"),
        ({"prompt": "Hai", "tools": [TOOL, TOOL]}, "#/tools"),
        ({"prompt": "Hai", "tool_choice": "required"}, "#/tool_choice"),
        ({"prompt": "Hai", "temperature": 3}, "#/temperature"),
        (
            {"prompt": "Hai", "response_format": with_schema({"$ref": "other.json"})},
            "#/response_format/json_schema/schema",
        ),
        (
            {
                "prompt": "Hai",
                "response_format": ANY_JSON,
                "pipeline": "multi",
                "fallback_on_error": True,
            },
            "fallback_on_error",
        ),
    ]
    for body, field in cases:
        answer = await http.post("/v1/jobs", json={"config_name": "offline"} | body, headers=key)

        assert answer.status_code == 422, (field, answer.text)
        problem = answer.json()
        pointers = [each["pointer"] for each in problem.get("errors", ())]
        assert (pointers or [problem["data"]["field"]]) == [field]

    assert (await http.get("/v1/jobs", headers=key)).json()["data"] == []
