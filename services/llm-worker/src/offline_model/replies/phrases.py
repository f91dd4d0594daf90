"""Reply templates in Indonesian and English. Tool results supply products and numbers.

No template contains a number or claims that something is paid, sent, free or discounted.
"""

from collections.abc import Mapping
from functools import cache

from offline_model.replies import sale_phrases

INDONESIAN: Mapping[str, str] = {
    "hello": "Halo kak! 👋",
    "morning": "Selamat pagi kak! 👋",
    "noon": "Selamat siang kak! 👋",
    "afternoon": "Selamat sore kak! 👋",
    "evening": "Selamat malam kak! 👋",
    "salam": "Waalaikumsalam kak 🙏",
    "welcome": "Selamat datang di {shop}.",
    "how_can_i_help": "Ada yang bisa dibantu? Kakak bisa tanya produk, harga, atau stok ya 😊",
    "anything_else": "Ada lagi yang bisa dibantu, kak?",
    "list_found": "Ada kak, ini pilihannya ya:",
    "list_no_topic": "Ini beberapa produk kami ya kak:",
    "list_near": "Saya belum menemukan yang persis begitu, kak. Ini yang paling mendekati:",
    "recommend": "Ini rekomendasi dari kami, kak:",
    "cheapest": "Ini urut dari harga terendah ya kak:",
    "within_budget": "Yang masuk budget kakak ini ya:",
    "nothing_within_budget": "Maaf kak, belum ada yang masuk budget itu. Yang paling mendekati:",
    "more": "Masih ada pilihan lain juga, sebut saja yang kakak cari ya.",
    "which_one": "Mau tahu detail atau stok yang mana, kak?",
    "from_price": "mulai {price}",
    "sold_out_mark": "(sedang habis)",
    "one": "Ada kak! {product}",
    "one_sold_out": "Ada kak, tapi maaf sedang habis: {product}",
    "details": "Yang ini ya kak: {product}",
    "details_sold_out": "Yang ini ya kak, tapi maaf sedang habis: {product}",
    "price": "Harganya kak: {product}",
    "price_sold_out": "Harganya kak: {product}\nTapi maaf, yang ini sedang habis ya.",
    "in_stock_number": "Masih ada kak! {product} – {price}, stoknya {stock}.",
    "stock_head": "Masih ada kak! {product}:",
    "stock_line": "- {variant}: {price} (stok {stock})",
    "stock_line_none": "- {variant}: sedang habis",
    "out_of_stock": "Maaf kak, {product} sedang habis.",
    "instead": "Sebagai gantinya ada ini, kak:",
    "noted": "Baik kak 🙏",
    "photo": "Ini fotonya ya kak: {product}",
    "no_photo": "Fotonya belum ada di sini, kak. Yang bisa saya ceritakan: {product}",
    "restock": "Belum ada kabar kapan ada lagi, kak.",
    "unclear_quantity": "Supaya tidak salah, boleh tulis tiap produk dengan jumlahnya, kak?",
    "not_known": "Soal itu belum tercatat di sini, kak.",
    "not_found": "Maaf kak, saya belum menemukan yang kakak maksud.",
    "categories": "Yang ada di kami: {categories}. Mau lihat yang mana, kak?",
    "which_product": "Boleh tahu produk yang mana, kak? Sebut saja namanya ya.",
    "no_such_number": "Maaf kak, nomor itu tidak ada di daftar tadi. Boleh sebut nama produknya?",
    "order_what": "Siap kak! Mau pesan produk yang mana?",
    "order_list": "Siap kak! Pilihannya ini ya:",
    "order_which": "Mau pesan yang mana, kak?",
    "offer_person": "Mau saya sambungkan ke tim kami, kak?",
    "handed_over": "Baik kak, saya sambungkan ke tim kami ya. Mohon ditunggu sebentar 🙏",
    "complaint": "Mohon maaf atas kendalanya, kak 🙏",
    "cannot_hand_over": "Maaf kak, tim kami belum bisa dihubungi lewat sini sekarang. "
    "Silakan kirim pesan lagi nanti ya 🙏",
    "hours": "Jam buka kami: {hours} ya kak.",
    "no_hours": "Maaf kak, jam buka belum tercatat di sini.",
    "address": "Alamat kami: {address} ya kak.",
    "no_address": "Maaf kak, alamat toko belum tercatat di sini.",
    "no_delivery": "Bisa dikirim, kak. Tulis alamatnya atau kirim lokasinya, nanti ongkirnya ada"
    " di "
    "ringkasan pesanan.",
    "no_payment": "Cara bayarnya dikirim bersama link setelah pesanannya jadi ya kak.",
    "no_promo": "Belum ada info promo dari toko ya kak; harganya sesuai daftar 🙏",
    "policy": "Begini ya kak: {policy}",
    "praise": "Makasih banyak, kak! Senang dengarnya 😊",
    "thanks": "Sama-sama kak! 🙏",
    "goodbye": "Sampai jumpa lagi ya kak! 👋",
    "yes": "Siap kak 😊 Kalau ada yang dicari, sebut saja namanya ya.",
    "no": "Baik kak. Kalau butuh apa-apa, kabari saja ya 😊",
    "name_saved": "Siap, Kak {name}! Namanya sudah saya catat ya.",
    "address_saved": "Alamatnya sudah saya catat ya kak.",
    "language_saved": "Baik kak, kita pakai bahasa Indonesia ya.",
    "not_saved": "Maaf kak, datanya belum bisa saya simpan sekarang.",
    "profile_name": "Nama kakak tercatat sebagai {name} ya.",
    "profile_no_name": "Nama kakak belum tercatat. Boleh tahu namanya?",
    "profile_address": "Alamat kakak juga sudah tercatat.",
    "profile_no_address": "Alamat kakak belum tercatat.",
    "who": "Saya asisten otomatis {shop} (model demo offline), kak. "
    "Saya bisa bantu soal produk, harga, dan stok.",
    "how_to_order": "Tulis saja produk dan jumlahnya, lalu mau dikirim atau diambil. Nanti saya "
    "buatkan ringkasannya untuk kakak cek. Ketik *katalog* untuk melihat produk kami ya 😊",
    "media": "Maaf kak, saya belum bisa melihat gambar, suara, atau berkas. "
    "Boleh ditulis saja pertanyaannya?",
    "sticker": "😊 Ada yang bisa dibantu, kak?",
    "location": "Makasih kak, lokasinya sudah masuk. Soal pengantaran dijawab oleh tim kami ya.",
    "off_topic": "Maaf kak, saya hanya bisa bantu soal {shop}: produk, harga, dan stok 😊",
    "unknown": "Maaf kak, saya kurang paham yang itu 🙏 Saya bisa bantu soal produk, harga, stok, "
    "pesanan, dan pembayaran. Kalau mau bicara dengan tim kami, tulis *admin* ya.",
    "still_unknown": "Maaf kak, saya masih kurang paham.",
    "tool_failed": "Maaf kak, datanya belum bisa saya buka sekarang. Boleh coba sebentar lagi?",
    "shop": "toko kami",
}

ENGLISH: Mapping[str, str] = {
    "hello": "Hi! 👋",
    "morning": "Good morning! 👋",
    "noon": "Hello! 👋",
    "afternoon": "Good afternoon! 👋",
    "evening": "Good evening! 👋",
    "salam": "Waalaikumsalam 🙏",
    "welcome": "Welcome to {shop}.",
    "how_can_i_help": "How can I help? Ask me about our products, prices or stock 😊",
    "anything_else": "Anything else I can help with?",
    "list_found": "Sure, here's what we have:",
    "list_no_topic": "Here are some things from our catalogue:",
    "list_near": "I couldn't find exactly that, but these come closest:",
    "recommend": "Here's what we recommend:",
    "cheapest": "Starting with the lowest price:",
    "within_budget": "These fit your budget:",
    "nothing_within_budget": "Sorry, nothing fits that budget. These come closest:",
    "more": "There's more, just tell me what you're looking for.",
    "which_one": "Would you like details or stock for any of these?",
    "from_price": "from {price}",
    "sold_out_mark": "(sold out for now)",
    "one": "Yes, we do! {product}",
    "one_sold_out": "It's in our catalogue, but sorry, it's sold out for now: {product}",
    "details": "Here are the details: {product}",
    "details_sold_out": "Here are the details, though it's sold out for now: {product}",
    "price": "Here's the price: {product}",
    "price_sold_out": "Here's the price: {product}\nSorry, this one is sold out for now.",
    "in_stock_number": "Yes, it's in stock! {product} – {price}, {stock} left.",
    "stock_head": "Yes, it's in stock! {product}:",
    "stock_line": "- {variant}: {price} ({stock} left)",
    "stock_line_none": "- {variant}: sold out",
    "out_of_stock": "Sorry, {product} is sold out for now.",
    "instead": "You may like one of these instead:",
    "noted": "All right 🙏",
    "photo": "Here is the picture: {product}",
    "no_photo": "I have no picture of it here, but this is what I know: {product}",
    "restock": "We haven't heard when there will be more.",
    "unclear_quantity": "To get it right, could you write each product with its quantity?",
    "not_known": "I have no note about that here.",
    "not_found": "Sorry, I couldn't find what you mean.",
    "categories": "We do have: {categories}. Which would you like to see?",
    "which_product": "Which product do you mean? Just tell me its name.",
    "no_such_number": "Sorry, that number isn't on the list. Which product do you mean?",
    "order_what": "Sure! What would you like to order?",
    "order_list": "Sure! These are the choices:",
    "order_which": "Which one would you like?",
    "offer_person": "Shall I connect you with our team?",
    "handed_over": "Sure, I'm connecting you with our team. One moment please 🙏",
    "complaint": "I'm really sorry about that 🙏",
    "cannot_hand_over": "Sorry, I can't reach our team from here right now. "
    "Please write again a little later 🙏",
    "hours": "Our opening hours: {hours}.",
    "no_hours": "Sorry, I don't have our opening hours here.",
    "address": "Our address: {address}.",
    "no_address": "Sorry, I don't have our address here.",
    "no_delivery": "We can deliver. Send the address or your location, and the cost will be in the "
    "summary of your order.",
    "no_payment": "You get the ways to pay once you have ordered.",
    "no_promo": "There is no promotion that I know of, sorry; our prices are as listed 🙏",
    "policy": "Here's how we do it: {policy}",
    "praise": "Thank you, that's lovely to hear 😊",
    "thanks": "You're welcome! 🙏",
    "goodbye": "See you next time! 👋",
    "yes": "Great 😊 If you're looking for something, just tell me its name.",
    "no": "Alright. Just let me know if you need anything 😊",
    "name_saved": "Nice to meet you, {name}! I've noted your name.",
    "address_saved": "I've noted your address.",
    "language_saved": "Sure, let's speak English.",
    "not_saved": "Sorry, I couldn't save that right now.",
    "profile_name": "I have your name as {name}.",
    "profile_no_name": "I don't have your name yet. What should I call you?",
    "profile_address": "Your address is on file too.",
    "profile_no_address": "I don't have your address yet.",
    "who": "I'm the automatic assistant of {shop} (offline demo model). "
    "I can help with products, prices and stock.",
    "how_to_order": "Just write what you'd like and how many, and whether it is for delivery or "
    "pick-up. You then get a summary to check. Write *catalogue* to see our products 😊",
    "media": "Sorry, I can't look at pictures, voice notes or files. Could you write it down?",
    "sticker": "😊 How can I help?",
    "location": "Thanks, I got your location. Our team answers questions about delivery.",
    "off_topic": "Sorry, I can only help with {shop}: products, prices and stock 😊",
    "unknown": "Sorry, I didn't quite get that 🙏 I can help with products, prices, stock, orders "
    "and payment. To talk to our team, write *staff*.",
    "still_unknown": "Sorry, I still didn't quite get that.",
    "tool_failed": "Sorry, I can't look that up right now. Could you try again in a moment?",
    "shop": "our shop",
}

UNKNOWN_MARKS = ("kurang paham", "quite get that")
"""Phrases that identify an earlier reply as "I did not understand"."""
OFFER_MARKS = ("sambungkan ke tim", "connect you")
"""Phrases that identify a hand-over offer in an earlier reply."""


@cache
def phrases(language: str) -> Mapping[str, str]:
    sale = sale_phrases.ENGLISH if language == "en" else sale_phrases.INDONESIAN
    general = ENGLISH if language == "en" else INDONESIAN
    return {**general, **{f"sale_{key}": text for key, text in sale.items()}}
