"""Speech to text: an OpenAI-compatible server, or a local Whisper model."""
