"""A Whisper model in this process, from the optional extra ``local-whisper``."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from io import BytesIO
from typing import Any, Final

from commerce_agent.application.ports.inbound.transcriber import TranscriptionRefused

_SAMPLE_RATE: Final = 16_000
_MAX_SECONDS: Final = 180
_SILENCE_PEAK: Final = 0.01
"""Quieter audio is not given to Whisper, which invents words for silence."""


class LocalWhisper:
    """Implements `Transcriber`. ``model`` is a Hugging Face name or a folder."""

    def __init__(self, model: str, language: str = "") -> None:
        self._model = model
        self._options = {"language": language} if language else {}
        self._thread = ThreadPoolExecutor(1, "whisper")  # one run already uses every core

    def preload(self) -> None:
        """Start loading the model, which may take longer than a customer can wait.

        A failure is ignored here: the first transcription repeats it and reports it.
        """
        self._thread.submit(lambda: self._pipeline)

    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        try:
            return await asyncio.wrap_future(self._thread.submit(self._transcribe, audio))
        except ImportError as error:
            raise TranscriptionRefused(
                "a local model needs the extra: pip install 'ai-platform[local-whisper]'"
            ) from error
        except (OSError, ValueError, RuntimeError) as error:
            raise TranscriptionRefused(
                f"{self._model} cannot be run ({type(error).__name__})"
            ) from error

    async def aclose(self) -> None:
        self._thread.shutdown(wait=False, cancel_futures=True)

    def _transcribe(self, audio: bytes) -> str:
        import numpy

        samples = numpy.frombuffer(_decode(audio), dtype="float32")
        if abs(samples).max(initial=0) < _SILENCE_PEAK:
            return ""
        # Whisper needs timestamps to continue past its 30-second window.
        result = self._pipeline(samples, return_timestamps=True, generate_kwargs=self._options)
        return str(result["text"])

    @cached_property
    def _pipeline(self) -> Any:
        from transformers import pipeline

        return pipeline("automatic-speech-recognition", model=self._model, device="cpu")


def _decode(audio: bytes) -> bytearray:
    """Decode audio to mono 32-bit float samples at Whisper's sample rate."""
    import av

    samples = bytearray()
    resampler = av.AudioResampler(format="flt", layout="mono", rate=_SAMPLE_RATE)
    try:
        with av.open(BytesIO(audio)) as container:
            for frame in container.decode(audio=0):
                for part in resampler.resample(frame):
                    samples += part.to_ndarray().tobytes()
                if len(samples) > _MAX_SECONDS * _SAMPLE_RATE * 4:
                    raise TranscriptionRefused(f"the audio is longer than {_MAX_SECONDS} seconds")
    except (av.FFmpegError, IndexError) as error:
        raise TranscriptionRefused("the audio cannot be decoded") from error
    return samples
