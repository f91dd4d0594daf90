"""Loads the files of a job from the media store into its messages."""

from base64 import b64encode
from dataclasses import dataclass

from llm_worker.domain.value_objects.job_options import STORED_FILE, JobOptions, Json
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.media.folder import MediaStore
from shared.media.kinds import image_type
from shared.media.shop import ShopMedia


class JobFileMissing(NotFound):
    code = "job_file_missing"
    message = (
        "A file of the job is not in the media store. The LLM worker needs the gateway's MEDIA_DIR"
        " or bucket."
    )


@dataclass(frozen=True, slots=True)
class MediaJobFiles:
    """Implements `JobFiles`. A stored file is an image or the text of a PDF."""

    store: MediaStore

    async def load(self, tenant_id: TenantId, options: JobOptions) -> JobOptions:
        files = ShopMedia(self.store, tenant_id)
        return options.with_parts([[await _loaded(files, part)] for part in options.parts()])


async def _loaded(files: ShopMedia, part: Json) -> Json:
    if part["type"] != STORED_FILE:
        return part
    data = await files.find(part["path"])
    if data is None:
        raise JobFileMissing
    mimetype = image_type(data)
    if mimetype is None:
        return {"type": "text", "text": data.decode()}
    url = f"data:{mimetype};base64,{b64encode(data).decode()}"
    return {"type": "image_url", "image_url": {"url": url}}
