"""One-time codes are masked, and the numbers of the trade stay. The texts are model-labelled."""

import re

import pytest

from commerce_agent.domain.services.inbound.one_time_codes import MASK, mask_codes

# Braces enclose the digits to mask.
TEXTS = [
    "Kode OTP Anda {482913}. JANGAN BERIKAN kode ini kepada siapa pun.",
    "*{482913}* adalah kode verifikasi Anda. Demi keamanan, jangan bagikan kode ini.",
    "<#> Kode WhatsApp Anda: {482-913}\nAtau ketuk v.whatsapp.com/{482913}",
    "G-{482913} is your Google verification code.",
    "Your one-time password is {48291377}. Call 1500888 if it was not you.",
    "Kode OTP untuk transaksi Rp1.500.000 di Tokopedia adalah {482913}, berlaku 5 menit",
    "OTP for order 55102 is {7731}",
    "JANGAN BERIKAN kode ini ke siapa pun. Kode: {4829}",
    "Your code is {482 913}. Don't share it.",
    "Use {482913} to verify your account",
    "Gunakan kode {482913} untuk login",
    "Masukkan kode {334810} untuk reset kata sandi",
    "kd verifikasi {610044}",
    "Kode verifikasi (OTP) kamu:\n\n_{482000}_ jangan dibagikan",
    "otpnya {482913} ya, totalnya 150000",
    "kode OTP-nya {4 8 2 9 1 3}",
    "PIN ATM mama {771204}",
    "pin m-banking: {190288}, rekening 1234567890",
    "my PIN is {4821}",
    "Token internet banking Anda: {50817364}. Berlaku 3 menit.",
    "Telegram code {48291}",
    "ini pin atm bca punya ibu {445566}",
    "PIN: {123400}",
    "PIN ATM {120000}",
    "Masukkan kode {738291} di aplikasi untuk verifikasi",
    "Berikut kode OTP Anda. {552211}",
    "kode konfirmasi Anda: {118822}",
    "Kode Anda {4829}. Jangan berikan kepada orang lain.",
    "Kode: {4829}. Jangan bagikan ke orang lain",
    "Jangan berikan kode {482913} ke siapapun",
    "kodenya {482913}, jangan kasih tau orang lain",
    "OTP Tokopedia Anda {482500}, berlaku 5 menit",
    "keep kode 1205 ya, jangan kasih orang lain",
    "kode 4521 jangan dikasih ke orang lain ya kak, aku ambil",
    "jangan kasih kode 1205 ke orang lain",
    "kode 4521 jangan dikasih siapa-siapa ya",
    "otp gak masuk, sisanya: 87500",
    "otp gak masuk, sisanya: 87523",
    "otp gak masuk jadi baru 187500",
    "lupa pin atm jadi kurang 12500",
    "pin nya 3750 per biji",
    "Pin 1250 ya kak harganya",
    "kode masuk 4821 stok baru",
    "kode 4821 bumbu rahasia 2 bungkus",
    "kode 4821 ya, jangan diberi sambal",
    "pin 2027 ada?",
    "pesan artikel 482913 dua ya",
    "kode barang 482913 masih ada?",
    "kode 4829 warna hitam",
    "Transfer 150123 ya, kode unik 1234. Jangan bagikan OTP ke siapa pun",
    "Kode voucher 482913, jangan dibagikan ya",
    "Your promo code is 482913. Do not share it.",
    "482913 adalah kode voucher Anda, jangan bagikan",
    "kode pos 40123",
    "resi JNE 0123456789012, kode booking 778812",
    "pin enamel 15000, pin 2500, pesan pin 1250 pcs",
    "pin jilbab 4821 ready?",
    "sudah kirim pin lokasi, Bandung 40123",
    "OTP belum masuk, yang 4821 masih ada?",
    "nunggu OTP buat transfer 150123",
    "otp ga masuk ke 0812 3456 7890",
    "OTP error terus, no rek: 12345678",
    "verifikasi pembayaran pesanan 482913 sudah?",
    "Your order confirmation code is 482913",
    "kode verifikasi dikirim 12-01-2027 untuk ORD-2027-0012",
]


@pytest.mark.parametrize("text", TEXTS)
def test_only_a_code_is_masked(text):
    assert mask_codes(re.sub("[{}]", "", text)) == re.sub(r"\{.*?\}", MASK, text)
