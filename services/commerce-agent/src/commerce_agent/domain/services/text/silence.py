"""The phrases that transcribers write for audio without speech.

Whisper learned from subtitles, so it fills silence with the closing lines and credits of videos.
It also writes a bare "Thank you", which is not listed because customers say that too.
"""

import re
from typing import Final

_SOUND_MARK: Final = re.compile(r"\[[^\[\]]*\]|\([^()]*\)|<[^<>]*>|\*[^*]*\*|[♪♫][^♪♫]*[♪♫]")
_THANKS: Final = r"(?:terima ?kasih|makasih|thanks?(?: you)?)(?: (?:banyak|so much|very much|all))*"
_VIDEO: Final = r"(?: (?:video(?:nya)?(?: ini| saya| kami)?|(?:this|the|my|our) video))?"
_ACTION: Final = r"(?:like|share|comment|komen|komentar|dan|and)"
_CHANNEL: Final = r"(?: (?:to )?(?:(?:my|our|the|this) )?channel(?: ini| saya| kami)?)?"
_PHRASE: Final = re.compile(
    r"\b(?:"
    rf"{_THANKS}(?: (?:kerana|karena|telah|sudah|udah))* (?:menonton|nonton|menyaksikan){_VIDEO}"
    rf"|{_THANKS} for (?:your )?(?:watching|listening|viewing){_VIDEO}"
    rf"|selamat (?:menonton|menyaksikan|menikmati){_VIDEO}"
    r"|sampai (?:jumpa|ketemu)(?: lagi)? di video(?: \w+)? (?:selanjutnya|berikutnya|lainnya)"
    r"|(?:i ll )?see you (?:in )?(?:the |my )?next (?:video|one|episode)"
    rf"|(?:jangan lupa(?: untuk)?|(?:please )?don t forget to|please)(?: {_ACTION})* subscribe"
    rf"(?: {_ACTION})*{_CHANNEL}{_VIDEO}"
    rf"|(?:{_ACTION} ){{2,}}subscribe{_CHANNEL}|subscribe to (?:my|our|the|this) channel"
    r"|(?:sub(?:title)?s?(?: indo(?:nesia)?)?|captions?|captioning|transcri(?:bed|ption)"
    r"|translated|terjemahan|diterjemahkan|takarir) (?:by|oleh)(?: \w+){1,6}"
    rf"|{_THANKS}(?: {_THANKS}){{3,}}|ご視聴ありがとうございました|시청해 ?주셔서 감사합니다"
    r"|(?:www )?amara org(?: community)?|blank audio|no (?:audio|speech)"
    r")\b"
)
_FILLER: Final = frozenset({"you", "the", "silence", "music", "musik", "hening"})
"""Single words that say nothing by themselves."""
_AROUND_PHRASE: Final = re.compile(
    rf"\b(?:{_THANKS}|and|dan|ya|bye|sampai jumpa(?: lagi)?|(?:i ll )?see you(?: next time)?)\b"
)
"""Words that are the customer's own, unless they come with a subtitle phrase."""


def is_silence(transcript: str) -> bool:
    """Check whether a transcript has nothing but sound marks and subtitle phrases."""
    words = " ".join(re.findall(r"[^\W_]+", _SOUND_MARK.sub(" ", transcript).casefold()))
    rest, phrases = _PHRASE.subn("", words)
    return _FILLER.issuperset((_AROUND_PHRASE.sub("", rest) if phrases else rest).split())
