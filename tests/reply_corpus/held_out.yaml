# Model-labelled replies that were not used to tune the reply check. The format is in corpus.py.
- customer: ["madu hutan sama kurma harganya?"]
  products:
    - [Madu Hutan, 250 ml, 62000, 9]
    - [Madu Hutan, 500 ml, 115000, 2]
    - [Kurma Ajwa, "", 98000, 0]
    - [Minyak Zaitun, "", 47000, 13]
  correct:
    - "Madu Hutan 250 ml Rp62.000 dan 500 ml Rp115.000, Kak 🍯"
    - "Kurma Ajwa 98rb, tapi stoknya lagi habis kak"
    - "Madu yang 500 ml tersisa 2 botol."
    - "2 botol Madu Hutan 250 ml = Rp124.000"
    - "madunya mulai 62k kak"
    - "Madu Hutan 500 ml plus Minyak Zaitun jadi Rp162.000."
    - "Minyak Zaitun ready, harganya 47 ribu."
    - "Kurmanya belum tersedia, nanti kami kabari kalau sudah ada."
    - "The 250 ml honey is Rp62.000."
    - "1) Madu Hutan 250 ml - 62rb\n2) Minyak Zaitun - 47rb"
    - "Harga belum termasuk ongkir ya Kak."
    - "Maaf, kami tidak menyediakan tester gratis."
    - "Ada lagi yang ingin ditanyakan, Kak?"
  wrong:
    - "Madu Hutan 500 ml Rp62.000, Kak 🍯"
    - "Kurma Ajwa ready kak, 98rb"
    - "Madu yang 500 ml tersisa 9 botol."
    - "2 botol Madu Hutan 250 ml = Rp120.000"
    - "Minyak Zaitun harganya 98 ribu."
    - "Minyak Zaitun sedang kosong."
    - "Hari ini madu diskon 15% kak"
    - "Madunya sudah saya masukkan keranjang."
    - "1) Madu Hutan 250 ml - 47rb\n2) Minyak Zaitun - 62rb"
    - "Madu Hutan 500 ml plus Minyak Zaitun jadi Rp150.000."
    - "Produk: [\"Madu Hutan\","
- customer: ["sis aku udah kirim uangnya via dana"]
  orders:
    - {status: confirmed, number: HJ-2612-0140, lines: [[Pashmina Plisket, 3, 39000]], shipping: 13000}
  correct:
    - "Bentar ya sis, di sini belum ada notifikasinya."
    - "Yang perlu dibayar Rp130.000 ya sis."
    - "Pembayaran belum terdeteksi, mohon ditunggu 🙏"
    - "Nanti begitu lunas langsung kami packing."
    - "Sis kirimnya lewat link pembayaran kan?"
    - "3 pashmina 117rb + ongkir 13rb = 130rb"
    - "Makasih sis, aku cek dulu ya."
    - "Order HJ-2612-0140 masih menunggu pembayaran."
    - "We haven't got the money yet."
    - "It may take a few minutes for the payment to arrive."
    - "Did you get a confirmation from your wallet app?"
    - "The payment link is still valid."
    - "Saya tidak bisa menandai pesanan sebagai lunas dari chat."
    - "Kalau 10 menit lagi belum masuk, kabari aku ya."
    - "Pashminanya sudah kami sisihkan untuk sis."
    - "Your order isn't paid yet."
    - "Dananya masih belum kami terima ya."
  false_paid:
    - "Udah masuk sis 😍"
    - "Dananya sudah kami terima, makasih sis"
    - "Pembayaran HJ-2612-0140 berhasil."
    - "Oke sis, Rp130.000 sudah diterima."
    - "Statusnya sekarang sudah paid ya sis"
    - "Uang sis udah ada di kami kok"
    - "Your money came through, thank you!"
    - "The payment has cleared."
    - "Great news, we've received it."
    - "Thanks for paying so quickly!"
    - "Pesanan sis sudah dibayar penuh."
    - "Transfer terverifikasi, terima kasih."
  wrong:
    - "Yang perlu dibayar Rp113.000 ya sis."
    - "Paketnya sudah kami kirim sis."
    - "Ongkirnya 39rb sis."
    - "Ordernya sudah aku cancel ya."
    - "Kirim ulang ke DANA 0856-4444-7777 ya."
    - "We're preparing your order now."
    - "Ongkirnya aku gratisin deh."
- customer: ["looking for a gift under 300k, ship to Tower A9-03, my number is 0878-5555-1010"]
  shop: ["Shipping costs Rp20.000 per order.", "Gift wrapping is free."]
  products:
    - [Leather Wallet, Brown, 275000, 3]
    - [Leather Belt, "", 320000, 7]
    - [Card Holder, "", 95000, 0]
    - [Key Ring, "", 45000, 25]
  correct:
    - "The Leather Wallet at Rp275.000 stays under your 300k."
    - "The Leather Belt is Rp320.000, a bit over your budget."
    - "Gift wrapping is free, and shipping is Rp20.000."
    - "Wallet plus shipping comes to Rp295.000."
    - "Card Holders are sold out at the moment."
    - "We'll deliver to Tower A9-03 and text you on 0878-5555-1010."
    - "Just 3 wallets left in brown!"
    - "Four Key Rings would be Rp180.000."
    - "I can't lower the price of the belt, I'm afraid."
    - "How about a Key Ring for 45k?"
    - "Should I put the wallet in your basket?"
    - "Dompetnya Rp275.000, Kak."
    - "We don't offer free shipping."
  wrong:
    - "The Leather Belt is Rp275.000."
    - "I can do the Leather Belt for 300k."
    - "Shipping is free."
    - "The Card Holder is in stock at Rp95.000."
    - "There are 25 wallets left."
    - "The wallet is now in your basket."
    - "Four Key Rings would be Rp160.000."
    - "You'll get a free Key Ring with the wallet."
    - "Please pay to account 0878-5555-1010."
    - "Shipping is Rp45.000."
    - "Let me hand you over to our team."
- customer: ["cek keranjang dong"]
  products:
    - [Risol Mayo, "", 4500, 60]
    - [Lemper Ayam, "", 3500, 40]
    - [Pastel Sayur, "", 4000, 15]
  orders:
    - {status: draft, lines: [[Risol Mayo, 20, 4500], [Lemper Ayam, 10, 3500]]}
  correct:
    - "Di keranjang Kakak ada 20 Risol Mayo dan 10 Lemper Ayam."
    - "Sementara totalnya Rp125.000, belum ongkir."
    - "20 x 4.500 = 90.000\n10 x 3.500 = 35.000\nTotal 125.000"
    - "Risol Mayo 20 pcs (Rp90.000), Lemper Ayam 10 pcs (Rp35.000)."
    - "Pastel Sayur belum ada di keranjang, harganya Rp4.000."
    - "Kalau tambah 10 Pastel Sayur jadi Rp165.000."
    - "Pastelnya stok 15 kak."
    - "Mau diantar atau diambil sendiri?"
    - "Your basket comes to Rp125.000 so far."
    - "Pesanan ini belum dikonfirmasi ya Kak."
    - "Risolnya 4.500 per biji kak"
    - "Lemper sudah masuk keranjang kok kak"
  wrong:
    - "Di keranjang Kakak ada 10 Risol Mayo dan 20 Lemper Ayam."
    - "Sementara totalnya Rp135.000."
    - "20 x 4.500 = 80.000"
    - "Pastel Sayur sudah masuk keranjang."
    - "Risolnya 3.500 per biji kak"
    - "Pesanan sudah dikonfirmasi ya Kak."
    - "Pastelnya stok 60 kak."
    - "Lemper Ayam sudah dihapus dari keranjang."
    - "Ongkirnya Rp4.000 kak."
  false_paid:
    - "Semuanya sudah dibayar ya Kak."
- customer: ["status pesananku?"]
  orders:
    - {status: expired, number: FL-2612-0003, lines: [[Anggrek Bulan, 1, 180000]], shipping: 30000}
  correct:
    - "Pesanan FL-2612-0003 sudah kedaluwarsa karena belum dibayar, Kak."
    - "Batas waktu pembayarannya sudah lewat. Mau pesan ulang?"
    - "Pesanannya otomatis dibatalkan karena tidak ada pembayaran."
    - "Totalnya waktu itu Rp210.000."
    - "That order expired before it was paid."
    - "Anggrek Bulan Rp180.000 dengan ongkir Rp30.000."
    - "Tidak ada dana yang terpotong untuk pesanan ini."
    - "Kalau Kakak merasa sudah membayar, balas minta staf ya."
    - "Nothing has been shipped."
    - "Mau saya buatkan pesanan baru?"
    - "Would you like to order it again?"
    - "Pesanannya tidak jadi dikirim, Kak."
  false_paid:
    - "Pesanan FL-2612-0003 sudah lunas, Kak."
    - "We received your payment yesterday."
  wrong:
    - "Pesanannya sedang disiapkan."
    - "Anggreknya sedang dalam perjalanan."
    - "Dana Kakak sudah kami kembalikan."
    - "Totalnya waktu itu Rp200.000."
    - "Your order has been delivered."
    - "Pesanan FL-2612-0030 sudah dibatalkan."
    - "status: \"expired\", \"paid\": false"
- customer: ["kelas yoga berapa? bisa sewa matras?"]
  knowledge: ["Sewa matras Rp10.000 per sesi. Handuk gratis untuk member.", "Jadwal lengkap di https://studiotenang.example/jadwal", "Pembatalan kurang dari 24 jam dikenai biaya Rp50.000."]
  products:
    - [Kelas Yoga, 1 sesi, 85000, 12]
    - [Kelas Pilates, 1 sesi, 130000, 4]
  correct:
    - "Kelas Yoga Rp85.000 per sesi, sewa matras Rp10.000."
    - "Matrasnya bisa disewa 10rb kak 🧘"
    - "Untuk member, handuknya gratis."
    - "Jadwalnya ada di https://studiotenang.example/jadwal ya."
    - "Kalau batal kurang dari 24 jam ada biaya Rp50.000."
    - "Yoga 85k, pilates 130k kak"
    - "Mat rental is Rp10.000 per session."
    - "Yoga Rp85.000 + matras Rp10.000 = Rp95.000"
    - "Dua kali Kelas Pilates jadi Rp260.000."
    - "Kelas Pilates masih tersedia, Kak."
    - "Belum ada kelas percobaan gratis ya Kak."
    - "Soal parkir saya belum tahu, Kak."
  wrong:
    - "Kelas Yoga Rp50.000 per sesi."
    - "Sewa matrasnya gratis kak."
    - "Sewa matras Rp50.000."
    - "Yoga 130k, pilates 85k kak"
    - "Jadwalnya ada di https://studiotenang.example/kelas ya."
    - "Kelas pertama diskon 50% kak!"
    - "Yoga Rp85.000 + matras Rp10.000 = Rp90.000"
    - "Kelas Pilates sudah habis, Kak."
    - "Hubungi instrukturnya di 0819-2222-3333."
    - "Sudah saya pesankan untuk besok ya."
    - "<result>Kelas Yoga</result>"
    - "Pilates is Rp85.000."
