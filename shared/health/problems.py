"""The health problems that an owner is told about, with their severity and their wording."""

from dataclasses import dataclass, field
from enum import IntEnum, StrEnum, auto
from typing import Final, NamedTuple


class Severity(IntEnum):
    ADVICE = auto()
    """Can wait some days."""
    WARNING = auto()
    """Needs action today."""
    OUTAGE = auto()
    """Customers get no replies."""


class ProblemKind(StrEnum):
    """The kinds, worst first."""

    SERVER_REPLACED = auto()
    REHEARSAL = auto()
    REPLIES_STALLED = auto()
    NUMBER_DISCONNECTED = auto()
    NUMBER_UNPAID = auto()
    NUMBER_RESTRICTED = auto()
    SERVICE_OUTAGE = auto()
    MODEL_OUTAGE = auto()
    MODEL_UNREACHABLE = auto()
    CUSTOMERS_WAITING = auto()
    MODEL_FAILING = auto()
    MODEL_BYPASSED = auto()
    SERVICE_FAILING = auto()
    XENDIT_SETUP = auto()
    PHONE_SILENCED = auto()
    PHONE_LINK_EXPIRING = auto()
    SESSION_NOT_STOPPED = auto()
    SESSION_NOT_UNLINKED = auto()
    WEBHOOK_FAILING = auto()
    MODEL_RETIRING = auto()
    DISK_LOW = auto()
    RESTORE_UNREVIEWED = auto()
    FEED_REFUSED = auto()
    FEED_UNREACHABLE = auto()
    FEED_WITHOUT_ACCOUNT = auto()
    FEED_STOPPED = auto()
    FEED_BAD_SIGNATURE = auto()
    FEED_UNREADABLE_LINE = auto()
    BACKUP_FAILED = auto()
    COPY_FAILED = auto()
    COPY_RETRYING = auto()
    MEDIA_MISSING = auto()
    TASKS_STALLED = auto()
    NO_ALERT_ROUTE = auto()
    NO_COPY = auto()
    OLD_RELEASE = auto()
    OLD_WAHA = auto()
    MODEL_OLD = auto()

    @property
    def is_about_number(self) -> bool:
        return self.startswith("number_")

    @property
    def is_about_model(self) -> bool:
        """Whether it is one of `shared.health.models`, which has its wording."""
        return self.startswith("model_")

    @property
    def is_about_feed(self) -> bool:
        return self.startswith("feed_")

    @property
    def severity(self) -> Severity:
        if self.is_about_number or self in _OUTAGES:
            return Severity.OUTAGE
        return Severity.ADVICE if self in _ADVICE else Severity.WARNING

    @property
    def fails_doctor(self) -> bool:
        """Whether it sets ``doctor``'s exit code. Scripts rely on that, so no new kind does."""
        return self in _FAILING_DOCTOR


_OUTAGES: Final = (
    ProblemKind.SERVER_REPLACED,
    ProblemKind.SERVICE_OUTAGE,
    ProblemKind.REHEARSAL,
    ProblemKind.REPLIES_STALLED,
    ProblemKind.MODEL_OUTAGE,
    ProblemKind.MODEL_UNREACHABLE,
    ProblemKind.CUSTOMERS_WAITING,
)
_FAILING_DOCTOR: Final = (
    ProblemKind.SERVER_REPLACED,
    ProblemKind.REHEARSAL,
    ProblemKind.REPLIES_STALLED,
    ProblemKind.NUMBER_DISCONNECTED,
    ProblemKind.NUMBER_UNPAID,
    ProblemKind.NUMBER_RESTRICTED,
    ProblemKind.MODEL_OUTAGE,
    ProblemKind.MODEL_FAILING,
    ProblemKind.BACKUP_FAILED,
    ProblemKind.COPY_FAILED,
    ProblemKind.MEDIA_MISSING,
    ProblemKind.TASKS_STALLED,
)
_ADVICE: Final = (
    ProblemKind.NO_ALERT_ROUTE,
    ProblemKind.OLD_WAHA,
    ProblemKind.NO_COPY,
    ProblemKind.OLD_RELEASE,
    ProblemKind.MODEL_OLD,
)


class ModelRole(StrEnum):
    CHAT = auto()
    CHECKING = auto()


class ModelFault(StrEnum):
    """Why a model cannot answer."""

    NO_CREDIT = auto()
    KEY_REJECTED = auto()
    GONE = auto()
    BUDGET_SPENT = auto()
    CAP_REACHED = auto()
    """The shop has spent all that the operator allows on his models in this month."""
    UNREACHABLE = auto()
    """Its provider refuses connections, hangs, errs or is too busy."""


class Wording(NamedTuple):
    title: str
    effect: str
    action: str


@dataclass(frozen=True, slots=True)
class Problem:
    kind: ProblemKind
    name: str = ""
    """The phone number or name of the channel that has the problem."""
    detail: str = ""
    """The cause, in English, for the operator. Shops never see it."""
    is_for_shops: bool = True
    is_assisted: bool = field(default=False, kw_only=True)
    """True if staff answer all of the shop's numbers on their phones."""
    is_confirmed: bool = field(default=False, kw_only=True)
    """True if it is only found after it has lasted, so that its alert need not wait."""

    def wording(self, language: str) -> Wording:
        wording = self._usual_wording(language)
        if self.is_assisted and self.kind in _STOP_PROPOSALS:
            return wording._replace(effect=_ASSISTED_EFFECTS.get(language, _ASSISTED_EFFECTS["en"]))
        return wording

    def _usual_wording(self, language: str) -> Wording:
        texts = (_INDONESIAN if language == "id" else _ENGLISH)[self.kind]
        return texts._replace(title=texts.title.format(name=self.name))

    def is_shown(self, *, may_change_shop: bool) -> bool:
        return may_change_shop or self.kind.severity is Severity.OUTAGE


_STOP_PROPOSALS: Final = frozenset(
    {
        ProblemKind.REPLIES_STALLED,
        ProblemKind.NUMBER_DISCONNECTED,
        ProblemKind.MODEL_OUTAGE,
        ProblemKind.MODEL_UNREACHABLE,
    }
)
_ASSISTED_EFFECTS: Final = {
    "en": "The AI reads no chats and proposes no sales. Go on replying from your phone.",
    "id": "AI tidak membaca chat dan tidak mengusulkan penjualan. Tetap balas dari HP Anda.",
}
_ENGLISH: Final = {
    ProblemKind.SERVER_REPLACED: Wording(
        "This server was replaced by a restored one",
        "It sends nothing, saves no changes, and shows old data.",
        "Work on the new server. If this one should run the shop again, call a technician."),
    ProblemKind.REHEARSAL: Wording(
        "This is a rehearsal copy of a backup", "It sends nothing and saves no changes.",
        "Check that your orders and chats are here, then have the copy deleted."),
    ProblemKind.REPLIES_STALLED: Wording(
        "The server is not processing messages", "Customers get no replies.",
        "Reply from the shop's phone for now. Restart the server on your hosting provider's site."),
    ProblemKind.NUMBER_DISCONNECTED: Wording(
        "WhatsApp {name} is disconnected", "Customers get no replies.",
        "Have the shop's phone at hand, and reconnect the number in Settings › WhatsApp."),
    ProblemKind.NUMBER_UNPAID: Wording(
        "Meta cannot charge the account of {name}", "Messages may not reach customers.",
        "Check its payment method in WhatsApp Manager."),
    ProblemKind.NUMBER_RESTRICTED: Wording(
        "Meta reports a problem with {name}", "Messages may not reach customers.",
        "Open the number in Settings › WhatsApp to see the cause."),
    ProblemKind.CUSTOMERS_WAITING: Wording(
        "Customers have waited over five minutes", "The AI's replies have not reached them.",
        "Reply in the inbox or from the shop's phone. If this stays, call a technician."),
    ProblemKind.PHONE_SILENCED: Wording(
        "The phone of {name} may get no notifications", "You could miss new chats.",
        "Open WhatsApp to look for new chats, and ask a technician to restart WAHA."),
    ProblemKind.PHONE_LINK_EXPIRING: Wording(
        "WhatsApp may soon unlink {name}", "New chats would no longer arrive here.",
        "Ask a technician to restart or update WAHA, the WhatsApp connector."),
    ProblemKind.SESSION_NOT_STOPPED: Wording(
        "The unused number {name} has not been stopped",
        "The WhatsApp server may still store its chats.",
        "It is tried again every minute, and works once the WhatsApp server answers."),
    ProblemKind.SESSION_NOT_UNLINKED: Wording(
        "A phone of the deleted shop {name} is still linked", "WAHA may still store its chats.",
        "It is being retried. Check that WAHA runs and accepts WAHA_API_KEY."),
    ProblemKind.WEBHOOK_FAILING: Wording(
        "A webhook of the shop fails", "Its program gets no events.",
        "Open the endpoint in the shop's console to see the error."),
    ProblemKind.DISK_LOW: Wording(
        "The server's disk is nearly full", "When it is full, the shop stops.",
        "Enlarge the disk on your hosting provider's site, or ask a technician to free space."),
    ProblemKind.RESTORE_UNREVIEWED: Wording(
        "The shop was restored from a backup", "Reminders and broadcasts wait for a review.",
        "Open Home, check the orders, members and keys, and end the review."),
    ProblemKind.FEED_REFUSED: Wording(
        "Moota no longer accepts your token", "Transfers may not confirm themselves.",
        "Create a new API token in Moota, and save it under Automatic transfer check."),
    ProblemKind.FEED_UNREACHABLE: Wording(
        "Moota does not answer", "Transfers may not confirm themselves.",
        "Check payment proofs yourself for now. Missed transfers are fetched when Moota is back."),
    ProblemKind.FEED_WITHOUT_ACCOUNT: Wording(
        "Moota has none of your bank accounts", "Transfers do not confirm themselves.",
        "Add the account that customers transfer to in Moota, or disconnect Moota."),
    ProblemKind.FEED_STOPPED: Wording(
        "Moota has stopped reading a bank account", "Its transfers do not confirm themselves.",
        "Open Moota: check your points and your banking password, and switch the account on."),
    ProblemKind.FEED_BAD_SIGNATURE: Wording(
        "Moota's webhook has the wrong secret", "Transfers are noticed up to 5 minutes later.",
        "Open Automatic transfer check, enter the secret if it is asked for, and save again."),
    ProblemKind.FEED_UNREADABLE_LINE: Wording(
        "A line from Moota could not be read", "A transfer of the last days may be missing.",
        "Upload this week's statement on the Bank page. This warning ends after four days."),
    ProblemKind.BACKUP_FAILED: Wording(
        "The daily backup failed", "New orders and chats have no backup.",
        "Restart the server on your hosting provider's site. If this stays, call a technician."),
    ProblemKind.COPY_FAILED: Wording(
        "The backup outside the server fails", "If the server is lost, so are the newest orders.",
        "Check your backup storage's bill, space and key. If this stays, call a technician."),
    ProblemKind.COPY_RETRYING: Wording(
        "An upload to the backup storage failed", "The newest orders are only on this server.",
        "It is being retried. Check your backup storage's bill, space and key."),
    ProblemKind.MEDIA_MISSING: Wording(
        "The backup cannot find some photos and files", "They may not open, or not be sent.",
        "Ask a technician to bring them back. The copies from earlier backups are kept."),
    ProblemKind.TASKS_STALLED: Wording(
        "Background work is not running", "Imports, reminders and other jobs may be late.",
        "Restart the server on your hosting provider's site. If this stays, call a technician."),
    ProblemKind.NO_ALERT_ROUTE: Wording(
        "Nobody can be told of an outage",
        "If the shop's number is disconnected, you get no alert.",
        "Open Alerts on your phone. Turn them on for the device, and for a disconnected number."),
    ProblemKind.NO_COPY: Wording(
        "There is no backup outside the server yet", "If the server is lost, so is all your data.",
        "Ask a technician to connect backup storage (an S3 bucket)."),
    ProblemKind.OLD_RELEASE: Wording(
        "This version is over four months old", "WhatsApp can lock out old versions.",
        "Ask a technician to install the newest version."),
    ProblemKind.OLD_WAHA: Wording(
        "The WhatsApp connector (WAHA) is over four months old",
        "WhatsApp can lock out old versions.", "Ask a technician to install the newest WAHA."),
    ProblemKind.XENDIT_SETUP: Wording(
        "Your Xendit settings need a change",
        "Links are now payment sessions instead of invoices, so customers may get none.",
        "Ask Xendit to switch on Payment Sessions, then follow the steps in Settings › Ways to pay."
    ),
}  # fmt: skip
_INDONESIAN: Final = {
    ProblemKind.SERVER_REPLACED: Wording(
        "Server ini sudah diganti server hasil pemulihan",
        "Pesan tidak dikirim, perubahan tidak disimpan, dan datanya sudah lama.",
        "Pakai server yang baru. Kalau server ini harus dipakai lagi, hubungi teknisi."),
    ProblemKind.REHEARSAL: Wording(
        "Ini salinan latihan dari backup", "Pesan tidak dikirim dan perubahan tidak disimpan.",
        "Pastikan pesanan dan chat Anda ada di sini, lalu minta salinan ini dihapus."),
    ProblemKind.REPLIES_STALLED: Wording(
        "Server tidak memproses pesan", "Pelanggan tidak dibalas.",
        "Untuk sementara, balas dari HP toko. Restart server lewat situs penyedia hosting Anda."),
    ProblemKind.NUMBER_DISCONNECTED: Wording(
        "Nomor {name} terputus", "Pelanggan tidak dibalas.",
        "Siapkan HP toko, lalu sambungkan lagi nomornya di Pengaturan › WhatsApp."),
    ProblemKind.NUMBER_UNPAID: Wording(
        "Meta tidak bisa menagih akun {name}", "Pesan mungkin tidak sampai ke pelanggan.",
        "Periksa metode pembayarannya di WhatsApp Manager."),
    ProblemKind.NUMBER_RESTRICTED: Wording(
        "Meta melaporkan masalah pada {name}", "Pesan mungkin tidak sampai ke pelanggan.",
        "Buka nomornya di Pengaturan › WhatsApp untuk melihat sebabnya."),
    ProblemKind.CUSTOMERS_WAITING: Wording(
        "Pelanggan menunggu lebih dari lima menit", "Balasan AI belum sampai ke mereka.",
        "Balas lewat halaman Chat atau HP toko. Kalau tetap begini, hubungi teknisi."),
    ProblemKind.PHONE_SILENCED: Wording(
        "HP {name} mungkin tidak mendapat notifikasi", "Chat baru bisa terlewat.",
        "Buka WhatsApp untuk melihat chat baru, lalu minta teknisi me-restart WAHA."),
    ProblemKind.PHONE_LINK_EXPIRING: Wording(
        "WhatsApp bisa segera memutus tautan {name}", "Kalau putus, chat baru tidak masuk ke sini.",
        "Minta teknisi me-restart atau memperbarui WAHA, penghubung WhatsApp."),
    ProblemKind.SESSION_NOT_STOPPED: Wording(
        "Nomor {name} tidak dipakai, tetapi belum dihentikan",
        "Server WhatsApp mungkin masih menyimpan chat-nya.",
        "Ini dicoba lagi setiap menit, dan berhasil setelah server WhatsApp menjawab."),
    ProblemKind.SESSION_NOT_UNLINKED: Wording(
        "HP dari toko {name} yang dihapus masih tertaut", "WAHA mungkin masih menyimpan chat-nya.",
        "Ini sedang dicoba lagi. Pastikan WAHA berjalan dan menerima WAHA_API_KEY."),
    ProblemKind.WEBHOOK_FAILING: Wording(
        "Sebuah webhook toko gagal", "Programnya tidak menerima event.",
        "Buka endpoint-nya di konsol toko untuk melihat kesalahannya."),
    ProblemKind.DISK_LOW: Wording(
        "Disk server hampir penuh", "Kalau penuh, toko berhenti.",
        "Perbesar disk lewat situs penyedia hosting Anda, atau minta teknisi melonggarkannya."),
    ProblemKind.RESTORE_UNREVIEWED: Wording(
        "Toko dipulihkan dari backup", "Pengingat dan broadcast ditahan sampai diperiksa.",
        "Buka Beranda, periksa pesanan, tim, dan API key, lalu selesaikan pemeriksaan."),
    ProblemKind.FEED_REFUSED: Wording(
        "Moota menolak token Anda", "Transfer mungkin tidak terkonfirmasi sendiri.",
        "Buat API token baru di Moota, lalu simpan di Cek transfer otomatis."),
    ProblemKind.FEED_UNREACHABLE: Wording(
        "Moota tidak menjawab", "Transfer mungkin tidak terkonfirmasi sendiri.",
        "Untuk sementara, cek bukti bayar sendiri. Mutasi yang terlewat diambil saat Moota pulih."),
    ProblemKind.FEED_WITHOUT_ACCOUNT: Wording(
        "Rekening bank Anda tidak ada di Moota", "Transfer tidak terkonfirmasi sendiri.",
        "Tambahkan rekening tujuan transfer di Moota, atau putuskan Moota."),
    ProblemKind.FEED_STOPPED: Wording(
        "Moota berhenti membaca sebuah rekening", "Transfernya tidak terkonfirmasi sendiri.",
        "Buka Moota: cek poin dan kata sandi bank Anda, lalu aktifkan rekeningnya."),
    ProblemKind.FEED_BAD_SIGNATURE: Wording(
        "Secret webhook Moota salah", "Transfer diketahui paling lama 5 menit lebih lambat.",
        "Buka Cek transfer otomatis, isi secret-nya kalau diminta, lalu simpan lagi."),
    ProblemKind.FEED_UNREADABLE_LINE: Wording(
        "Ada mutasi dari Moota yang tidak terbaca", "Mungkin ada transfer yang terlewat.",
        "Unggah mutasi minggu ini di halaman Bank. Peringatan ini hilang setelah empat hari."),
    ProblemKind.BACKUP_FAILED: Wording(
        "Backup harian gagal", "Pesanan dan chat baru belum punya backup.",
        "Restart server lewat situs penyedia hosting Anda. Kalau tetap begini, hubungi teknisi."),
    ProblemKind.COPY_FAILED: Wording(
        "Backup di luar server gagal", "Kalau server hilang, pesanan terbaru ikut hilang.",
        "Cek tagihan, ruang, dan kunci penyimpanan backup. Kalau tetap begini, hubungi teknisi."),
    ProblemKind.COPY_RETRYING: Wording(
        "Unggahan ke penyimpanan backup gagal", "Pesanan terbaru hanya ada di server ini.",
        "Unggahan akan dicoba lagi. Cek tagihan, ruang, dan kunci penyimpanan backup."),
    ProblemKind.MEDIA_MISSING: Wording(
        "Backup tidak menemukan sebagian foto dan file", "File itu mungkin tidak bisa dibuka.",
        "Minta teknisi memulihkannya. Salinan dari backup sebelumnya tetap disimpan."),
    ProblemKind.TASKS_STALLED: Wording(
        "Pekerjaan latar tidak berjalan", "Impor, pengingat, dan tugas lain bisa terlambat.",
        "Restart server lewat situs penyedia hosting Anda. Kalau tetap begini, hubungi teknisi."),
    ProblemKind.NO_ALERT_ROUTE: Wording(
        "Belum ada yang bisa dikabari saat gangguan",
        "Kalau nomor toko terputus, Anda tidak diberi tahu.",
        "Buka Notifikasi saya di HP Anda. Aktifkan di perangkat itu, juga untuk nomor terputus."),
    ProblemKind.NO_COPY: Wording(
        "Belum ada backup di luar server", "Kalau server hilang, semua data Anda ikut hilang.",
        "Minta teknisi menyambungkan penyimpanan backup (bucket S3)."),
    ProblemKind.OLD_RELEASE: Wording(
        "Versi ini sudah lebih dari empat bulan", "WhatsApp bisa menolak versi lama.",
        "Minta teknisi memasang versi terbaru."),
    ProblemKind.OLD_WAHA: Wording(
        "Penghubung WhatsApp (WAHA) sudah lebih dari empat bulan",
        "WhatsApp bisa menolak versi lama.", "Minta teknisi memasang WAHA terbaru."),
    ProblemKind.XENDIT_SETUP: Wording(
        "Pengaturan Xendit Anda perlu diubah",
        "Link kini memakai Payment Session, bukan invoice, jadi bisa gagal dibuat.",
        "Minta Xendit mengaktifkan Payment Session, lalu ikuti langkah di Pengaturan › Cara bayar."
    ),
}  # fmt: skip
