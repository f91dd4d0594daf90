"""A shop's job API on real services, with a model server that a test scripts."""

from base64 import b64encode
from dataclasses import dataclass
from io import BytesIO
from uuid import UUID, uuid4

from PIL import Image

from shared.kernel.ids import TenantId
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.servers.stack import Stack

SHAPES = {
    "openai": {"provider": "openai_compatible"},
    "responses": {"provider": "openai", "reasoning_effort": "low"},
    "anthropic": {"provider": "anthropic"},
}


@dataclass
class JobApi:
    stack: Stack
    llm: FakeLlm
    tenant_id: TenantId
    key: str

    @classmethod
    async def of_new_shop(cls, stack, llm):
        llm.begin_anew()
        body = {"slug": f"toko-{uuid4().hex[:8]}", "name": "Toko"}
        tenant_id = TenantId(UUID((await stack.call("POST", "/v1/crm/tenants", body))["id"]))
        api = cls(stack, llm, tenant_id, await stack.api_key(tenant_id))
        stack.auditor.secret(api.key)
        await api.add_model("fake")
        return api

    async def add_model(self, name, shape="openai", **settings):
        url = self.llm.anthropic_url if shape == "anthropic" else self.llm.openai_url
        body = {"model": f"m-{uuid4().hex[:8]}", "base_url": url, "api_key": "sk-test-key"}
        body |= {"sees_images": True, "price_in_per_million": 1, "price_out_per_million": 2}
        await self.call("PUT", f"/v1/llm-configs/{name}", body | SHAPES[shape] | settings)
        return name

    async def call(self, method, path, json=None, *, status=0):
        return await self.stack.call(method, path, json, key=self.key, status=status)

    async def run(self, **job):
        """Submit a job, and return it once it has ended."""
        return await self.call("POST", "/v1/jobs?wait=30", {"config_name": "fake"} | job)

    async def steps(self, job):
        return (await self.call("GET", f"/v1/jobs/{job['job_id']}/steps"))["data"]

    def files(self):
        folder = self.stack.folder / "media" / str(self.tenant_id)
        return sorted(path for path in folder.rglob("*") if path.is_file())


def user(*content):
    parts = [{"type": "text", "text": each} if isinstance(each, str) else each for each in content]
    return {"role": "user", "content": parts}


def a_photo(kind="PNG"):
    output = BytesIO()
    Image.new("RGB", (80, 60), "teal").save(output, kind)
    return output.getvalue()


def image_part(data=None):
    url = f"data:image/png;base64,{b64encode(data or a_photo()).decode()}"
    return {"type": "image_url", "image_url": {"url": url}}


def file_part(data, name="nota.pdf"):
    url = f"data:application/pdf;base64,{b64encode(data).decode()}"
    return {"type": "file", "file": {"filename": name, "file_data": url}}
