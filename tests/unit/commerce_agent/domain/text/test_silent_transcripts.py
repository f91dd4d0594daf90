"""Transcripts of silence. The examples are model-written."""

import pytest

from commerce_agent.domain.services.text.silence import is_silence


@pytest.mark.parametrize(
    "transcript",
    [
        "",
        " ... ",
        "you",
        "You you you.",
        "[BLANK_AUDIO]",
        "[ Silence ] (wind blowing)",
        "(musik)",
        "*suara angin*",
        "<|nospeech|>",
        "♪♪",
        "Terima kasih telah menonton!",
        "Terima kasih sudah menonton video ini. Sampai jumpa!",
        "Terima kasih kerana menonton!",
        "[Musik] Terima kasih telah menonton. Terima kasih telah menonton.",
        "Sampai jumpa di video selanjutnya.",
        "Jangan lupa like, share, dan subscribe ya!",
        "Jangan lupa subscribe channel ini",
        "Selamat menikmati",
        "Sub indo by broth3rmax",
        "Thanks for watching!",
        "Thank you so much for watching, and I'll see you in the next video. Bye!",
        "Please subscribe to my channel.",
        "Don't forget to like and subscribe!",
        "Like and subscribe",
        "Subtitles by the Amara.org community",
        "Transcribed by https://otter.ai",
    ],
)
def test_marks_and_subtitle_phrases_are_silence(transcript):
    assert is_silence(transcript)


@pytest.mark.parametrize(
    "transcript",
    [
        "Terima kasih.",
        "Terima kasih banyak ya, Kak!",
        "Terima kasih sudah membantu",
        "Thank you.",
        "Thanks for the dress",
        "Ya.",
        "2",
        "Bye",
        "Sampai jumpa",
        "Subscribe offers",
        "[BLANK_AUDIO] Gamisnya ada ukuran L?",
        "Mau dua kemeja. Terima kasih telah menonton!",
        "Saya sudah menonton videonya",
        "谢谢",
    ],
)
def test_a_customers_words_are_speech(transcript):
    assert not is_silence(transcript)
