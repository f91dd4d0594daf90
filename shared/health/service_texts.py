"""The wording of an outside service's failure, in English and Indonesian."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from shared.health.problems import Wording
from shared.health.service_calls import Cause, OutsideService


class _ServiceTexts(NamedTuple):
    name: str
    effect: str
    meanwhile: str
    """The advice for a temporary failure."""
    repair: str = ""
    """The advice for a lasting failure that the owner can repair herself."""


class _Texts(NamedTuple):
    titles: Mapping[Cause, str]
    services: Mapping[OutsideService, _ServiceTexts]
    ask_technician: str


def word_failure(service: OutsideService, cause: Cause, name: str, language: str) -> Wording:
    texts = _INDONESIAN if language == "id" else _ENGLISH
    own = texts.services[service]
    title = texts.titles[cause].format(service=own.name.format(name=name))
    repair = own.repair or texts.ask_technician
    return Wording(title, own.effect, repair if cause.needs_person else own.meanwhile)


_ENGLISH: Final = _Texts(
    titles={
        Cause.NO_ANSWER: "{service} did not answer",
        Cause.ERROR: "{service} answered with an error",
        Cause.RATE_LIMITED: "{service} reports that a usage limit is reached",
        Cause.KEY_REFUSED: "{service} refused the key or the account",
        Cause.NO_CREDIT: "{service} has no balance left",
    },
    services={
        OutsideService.WHATSAPP: _ServiceTexts(
            "The WhatsApp server ({name})", "Messages may not reach customers.",
            "Look for unsent messages in the inbox. If this stays, call a technician."),
        OutsideService.PAYMENTS: _ServiceTexts(
            "{name}", "Customers may be unable to pay online, and payments may be noticed late.",
            "Offer a bank transfer for now. If this stays, contact the provider.",
            "Check the account on the provider's site, and save its key in the payment settings."),
        OutsideService.COURIERS: _ServiceTexts(
            "Biteship", "Courier fees, bookings and tracking may not work.",
            "Give customers the delivery fee yourself for now. If this stays, contact Biteship.",
            "Top up or check the key at Biteship, then save it again in the shipping settings."),
        OutsideService.MEDIA_BUCKET: _ServiceTexts(
            "The file storage", "Photos and payment proofs may not be saved, opened or sent.",
            "Check the storage's bill and space. If this stays, call a technician."),
        OutsideService.TRANSCRIPTION: _ServiceTexts(
            "The transcription service", "The AI does not understand voice notes.",
            "Listen to them in the inbox for now. If this stays, call a technician.",
            "Check the key and the credit at your AI provider, or call a technician."),
        OutsideService.EMBEDDINGS: _ServiceTexts(
            "The search service (embeddings)", "The AI finds products and answers by words only.",
            "If this stays, call a technician."),
        OutsideService.CUSTOM_TOOL: _ServiceTexts(
            "The tool {name}", "The AI answers without its data.",
            "Tell whoever runs the tool's server."),
        OutsideService.EMAIL: _ServiceTexts(
            "The mail server", "Invitations, password resets and alerts by e-mail may not arrive.",
            "If this stays, ask a technician to check the SMTP settings."),
        OutsideService.PUSH: _ServiceTexts(
            "The notification service", "A device of your team may have missed notifications.",
            "Check Home for waiting work. If this stays, switch notifications off and on again.",
            "Switch notifications off and on again on that device, or remove it."),
    },
    ask_technician="Ask a technician to check this service's key and bill.",
)  # fmt: skip
_INDONESIAN: Final = _Texts(
    titles={
        Cause.NO_ANSWER: "{service} tidak menjawab",
        Cause.ERROR: "{service} mengalami error",
        Cause.RATE_LIMITED: "{service} mencapai batas pemakaian",
        Cause.KEY_REFUSED: "{service} menolak kunci atau akun Anda",
        Cause.NO_CREDIT: "{service} kehabisan saldo",
    },
    services={
        OutsideService.WHATSAPP: _ServiceTexts(
            "Server WhatsApp ({name})", "Pesan mungkin tidak sampai ke pelanggan.",
            "Cek pesan yang belum terkirim di chat. Kalau tetap begini, hubungi teknisi."),
        OutsideService.PAYMENTS: _ServiceTexts(
            "{name}", "Pelanggan mungkin tidak bisa bayar online, dan pembayaran telat tercatat.",
            "Untuk sementara, tawarkan transfer bank. Kalau tetap begini, hubungi penyedianya.",
            "Cek akun di situs penyedianya, lalu simpan kuncinya di pengaturan pembayaran."),
        OutsideService.COURIERS: _ServiceTexts(
            "Biteship", "Cek ongkir, pesan kurir, dan lacak paket mungkin gagal.",
            "Untuk sementara, beri tahu ongkirnya sendiri. Kalau tetap begini, hubungi Biteship.",
            "Isi saldo atau cek kunci di Biteship, lalu simpan lagi di pengaturan pengiriman."),
        OutsideService.MEDIA_BUCKET: _ServiceTexts(
            "Penyimpanan file", "Foto dan bukti bayar bisa gagal disimpan, dibuka, atau dikirim.",
            "Cek tagihan dan ruang penyimpanannya. Kalau tetap begini, hubungi teknisi."),
        OutsideService.TRANSCRIPTION: _ServiceTexts(
            "Layanan transkripsi", "AI tidak memahami pesan suara.",
            "Untuk sementara, dengarkan sendiri di chat. Kalau tetap begini, hubungi teknisi.",
            "Cek kunci dan saldo di penyedia AI Anda, atau hubungi teknisi."),
        OutsideService.EMBEDDINGS: _ServiceTexts(
            "Layanan pencarian (embedding)", "AI mencari produk dan jawaban hanya lewat kata.",
            "Kalau tetap begini, hubungi teknisi."),
        OutsideService.CUSTOM_TOOL: _ServiceTexts(
            "Tool {name}", "AI menjawab tanpa data dari tool itu.",
            "Kabari pengelola server tool itu."),
        OutsideService.EMAIL: _ServiceTexts(
            "Server email", "Email undangan, reset kata sandi, dan peringatan bisa tidak sampai.",
            "Kalau tetap begini, minta teknisi memeriksa pengaturan SMTP."),
        OutsideService.PUSH: _ServiceTexts(
            "Layanan notifikasi", "Mungkin ada notifikasi yang tidak sampai ke HP tim Anda.",
            "Cek tugas di Beranda. Kalau tetap begini, matikan lalu nyalakan lagi notifikasinya.",
            "Matikan lalu nyalakan lagi notifikasi di perangkat itu, atau hapus perangkatnya."),
    },
    ask_technician="Minta teknisi memeriksa kunci dan tagihan layanan ini.",
)  # fmt: skip
