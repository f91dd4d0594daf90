"""A fake of OpenAI's ``POST /v1/audio/transcriptions``, which refuses what the real one does."""

import asyncio

from aiohttp import web

from shared.config.settings import TranscriptionSettings

FORMATS = ("flac", "m4a", "mp3", "mp4", "mpeg", "mpga", "oga", "ogg", "wav", "webm")
MODEL, KEY = "gpt-transcribe", "sk-voice"
_OGG_OPUS = b"OggS\0\x02OpusHead"


def voice_note(words):
    """Return a file that starts like WhatsApp's, and in which the fake hears ``words``."""
    return _OGG_OPUS + words.encode()


class FakeTranscription:
    """Serve ``handle`` and set ``host``. ``status`` and ``delay`` inject faults."""

    def __init__(self):
        self.host, self.forms, self.status, self.delay = "", [], 200, 0

    def settings(self, **changes):
        values = {"model": MODEL, "base_url": f"http://{self.host}/v1", "api_key": KEY} | changes
        return TranscriptionSettings(**{f"transcription_{k}": v for k, v in values.items()})

    async def handle(self, request):
        if (request.method, request.path) != ("POST", "/v1/audio/transcriptions"):
            return _error(404, "Invalid URL")
        if request.headers.get("authorization") != f"Bearer {KEY}":
            return _error(401, "Incorrect API key provided")
        form = await request.post()
        self.forms.append(form)
        await asyncio.sleep(self.delay)
        if self.status != 200:
            return _error(self.status, "The server had an error")
        if not isinstance(file := form.get("file"), web.FileField):
            return _error(400, "file is a required property")
        with file.file:
            audio = file.file.read()
        if form.get("model") != MODEL:
            return _error(404, "The model does not exist")
        if form.get("response_format", "json") != "json":
            return _error(400, "response_format is not compatible with this model")
        if len(form.get("language", "id")) != 2:
            return _error(400, "Language parameter must be specified in ISO-639-1 format")
        if file.filename.rpartition(".")[2] not in FORMATS:
            return _error(400, f"Invalid file format. Supported formats: {list(FORMATS)}")
        if not audio.startswith(_OGG_OPUS):
            return _error(400, "Audio file might be corrupted or unsupported")
        return web.json_response({"text": audio.removeprefix(_OGG_OPUS).decode()})


def _error(status, message):
    error = {"message": message, "type": "invalid_request_error", "param": None, "code": None}
    return web.json_response({"error": error}, status=status)
