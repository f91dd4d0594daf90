"""The sentences from which the wording of a model's problem is put together."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from shared.health.problems import ModelFault, ModelRole


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelTexts:
    faults: Mapping[ModelFault, str]
    remedies: Mapping[ModelFault, str]
    """For the shop's own key and budget."""
    ask_operator: str
    outage: str
    stand_ins: Mapping[ModelRole, str]
    """The effect while another model does the work."""
    retires: str
    retired: str
    retirement: str
    choose_successor: str
    choose_other: str

    def replacement(self, successor: str | None) -> str:
        return self.choose_successor.format(name=successor) if successor else self.choose_other


def texts_in(language: str) -> ModelTexts:
    return _INDONESIAN if language == "id" else _ENGLISH


_ENGLISH: Final = ModelTexts(
    faults={
        ModelFault.NO_CREDIT: "The AI model {name} has no credit or quota left",
        ModelFault.KEY_REJECTED: "The key of the AI model {name} is rejected",
        ModelFault.GONE: "The AI model {name} is not available",
        ModelFault.BUDGET_SPENT: "The AI's budget for today is spent",
        ModelFault.CAP_REACHED: "This month's limit for the server's AI model is reached",
        ModelFault.UNREACHABLE: "The provider of the AI model {name} does not answer",
    },
    remedies={
        ModelFault.NO_CREDIT: "Top up on the provider's site. Within five minutes the AI"
        " answers again by itself.",
        ModelFault.KEY_REJECTED: "Make a new key on the provider's site, and enter it on the"
        " AI assistant page.",
        ModelFault.BUDGET_SPENT: "Raise the daily budget on the AI assistant page, or wait"
        " until midnight.",
        ModelFault.CAP_REACHED: "Ask whoever runs the server to raise it, enter a key of your own"
        " on the AI assistant page, or wait until next month.",
        ModelFault.UNREACHABLE: "The AI uses it again as soon as it is back. If this stays,"
        " choose another provider on the AI assistant page.",
    },
    ask_operator="This key belongs to whoever runs the server: ask them to mend it. Or enter"
    " a key of your own on the AI assistant page.",
    outage="Customers wait until staff reply.",
    stand_ins={
        ModelRole.CHAT: "A fallback model answers customers for now.",
        ModelRole.CHECKING: "Another model checks the AI's replies for now.",
    },
    retires="The AI model {name} will be retired on {day}",
    retired="The AI model {name} was retired on {day}",
    retirement="A retired model stops answering.",
    choose_successor="Switch to {name} on the AI assistant page.",
    choose_other="Choose another model on the AI assistant page.",
)
_INDONESIAN: Final = ModelTexts(
    faults={
        ModelFault.NO_CREDIT: "Saldo atau kuota model AI {name} habis",
        ModelFault.KEY_REJECTED: "Kunci model AI {name} ditolak",
        ModelFault.GONE: "Model AI {name} tidak tersedia",
        ModelFault.BUDGET_SPENT: "Anggaran AI hari ini habis",
        ModelFault.CAP_REACHED: "Batas bulan ini untuk model AI dari server sudah tercapai",
        ModelFault.UNREACHABLE: "Penyedia model AI {name} tidak menjawab",
    },
    remedies={
        ModelFault.NO_CREDIT: "Isi saldo di situs penyedianya. Dalam lima menit AI membalas"
        " lagi dengan sendirinya.",
        ModelFault.KEY_REJECTED: "Buat kunci baru di situs penyedianya, lalu masukkan di"
        " halaman Asisten AI.",
        ModelFault.BUDGET_SPENT: "Naikkan anggaran harian di halaman Asisten AI, atau tunggu"
        " sampai tengah malam.",
        ModelFault.CAP_REACHED: "Minta pengelola server menaikkannya, masukkan kunci Anda sendiri"
        " di halaman Asisten AI, atau tunggu bulan depan.",
        ModelFault.UNREACHABLE: "AI memakainya lagi begitu pulih. Kalau tetap begini, pilih"
        " penyedia lain di halaman Asisten AI.",
    },
    ask_operator="Kunci ini milik pengelola server: minta dia memperbaikinya. Atau masukkan"
    " kunci Anda sendiri di halaman Asisten AI.",
    outage="Pelanggan menunggu sampai staf membalas.",
    stand_ins={
        ModelRole.CHAT: "Untuk sementara, model cadangan yang membalas pelanggan.",
        ModelRole.CHECKING: "Untuk sementara, model lain yang memeriksa balasan AI.",
    },
    retires="Model AI {name} akan dihentikan pada {day:%d-%m-%Y}",
    retired="Model AI {name} sudah dihentikan pada {day:%d-%m-%Y}",
    retirement="Model yang dihentikan tidak membalas lagi.",
    choose_successor="Ganti ke {name} di halaman Asisten AI.",
    choose_other="Pilih model lain di halaman Asisten AI.",
)
