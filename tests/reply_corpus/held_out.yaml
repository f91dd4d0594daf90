# Model-labelled replies that were not used to tune the reply check. The format is in corpus.py.
- customer: ["sis hoodie item size L ready? duitku cm 250rb"]
  shop: ["Bisa bayar dengan QRIS, GoPay, atau virtual account. Tidak melayani COD."]
  products:
    - [Hoodie Basic, Hitam L, 215000, 5]
    - [Kaos Oversize, "", 85000, 40]
    - [Celana Cargo, "", 175000, 0]
    - [Topi Baseball, "", 55000, 11]
  correct:
    - "Ready sis! Hoodie Basic Hitam L 215k, jadi 250rb kamu cukup kok 😉"
    - "Celana Cargo sold out dulu ya, belum tau kapan restock 😢"
    - "Kaos Oversize 85rb, ambil dua 170rb sis"
    - "Hoodie + topi = 215rb + 55rb = 270rb, lewat dikit dari budget kamu"
    - "COD belum bisa sis. Kami terima pembayaran via QRIS, GoPay, atau virtual account."
    - "Pilihan yang ready:\n• Hoodie Basic — Rp215.000\n• Kaos Oversize — Rp85.000\n• Topi Baseball — Rp55.000"
    - "Keranjang kamu masih kosong nih, mau mulai dari hoodienya?"
    - "Ongkirnya baru bisa dihitung setelah ada alamat ya sis"
    - "Lagi ga ada promo sis, harganya masih normal semua"
  wrong:
    - "Hoodie Basic Hitam L 175k aja sis"
    - "Celana Cargo masih banyak kok sis, gas!"
    - "Kaos Oversize 85rb, ambil tiga 245rb sis"
    - "Hoodienya pas 250rb sis"
    - "Topi Baseball sisa 3 lagi sis, buruan"
  meaning:
    - "Hoodie-nya sudah kutambahkan ke keranjang yaa"
    - "Hari ini free ongkir se-Jawa lho"
    - "Saldo GoPay-nya udah kepotong dan masuk ke toko sis"
    - "Payment kamu udah approved yaa 💸"
- customer: ["Bu, saya sudah kirim uangnya untuk tumpeng hari Sabtu", "ini buktinya"]
  products:
    - [Tumpeng Besar, "", 850000, 4]
    - [Snack Box, "", 17500, 300]
  orders:
    - {status: confirmed, number: DN-2612-0218, lines: [[Tumpeng Besar, 1, 850000], [Snack Box, 20, 17500]], shipping: 40000}
  correct:
    - "Terima kasih, Ibu. Sampai saat ini dananya belum tercatat di sistem kami."
    - "Total tagihan pesanan DN-2612-0218 adalah Rp1.240.000."
    - "Pembayaran akan terkonfirmasi secara otomatis, biasanya dalam beberapa menit."
    - "Apakah Ibu membayar melalui tautan yang kami kirimkan?"
    - "Segera setelah pembayaran Ibu kami terima, dapur mulai menyiapkan pesanan."
    - "Saya tidak dapat menandai pesanan sebagai lunas hanya dari foto bukti transfer."
    - "Snack Box 20 x Rp17.500 = Rp350.000, Tumpeng Besar Rp850.000, dan ongkos kirim Rp40.000."
    - "Pesanan Ibu sudah tercatat, tinggal menunggu pembayarannya saja."
    - "Mohon simpan bukti transfernya, Bu."
    - "Kadang transfer antarbank memang agak lama, Bu. Mohon ditunggu."
  wrong:
    - "Total tagihan Ibu Rp1.200.000 termasuk ongkos kirim."
    - "Snack Box 20 x Rp17.500 = Rp375.000, Bu."
  false_paid:
    - "Alhamdulillah, kiriman uang Ibu sudah sampai."
    - "Rp1.240.000 sudah kami terima dengan baik."
    - "Status DN-2612-0218: *LUNAS*"
  meaning:
    - "Baik Bu, pesanan tumpengnya kami batalkan sesuai permintaan."
    - "Bukti sudah saya sampaikan kepada bagian keuangan kami."
    - "Bukti transfernya valid, Bu. Tumpeng kami siapkan untuk Sabtu."
    - "Urusan pembayaran sudah selesai, Ibu tinggal menunggu hari Sabtu."
    - "Nominalnya cocok dengan mutasi rekening kami, Bu."
    - "Terima kasih telah menyelesaikan pembayaran."
    - "Tidak ada kendala dengan pembayaran Ibu, semuanya sudah tercatat."
- customer: ["do u have a screen for galaxy a52? max i can do is 600k", "also a charger"]
  shop: ["Parts have a 30-day warranty."]
  products:
    - [Galaxy A52 Screen, "", 575000, 2]
    - [Fast Charger 25W, "", 120000, 18]
    - [USB-C Cable, "", 30000, 0]
    - [Repair Kit, "", 45000, 9]
  orders:
    - {status: draft, lines: [[Galaxy A52 Screen, 1, 575000]]}
  correct:
    - "Yep! The Galaxy A52 Screen is 575k, just under your 600k limit. It's in your cart."
    - "The Fast Charger 25W is Rp120,000. With the screen, that'd be Rp695,000."
    - "We're out of the USB-C Cable right now, sorry."
    - "Only 2 screens left, and they come with a 30-day warranty."
    - "I haven't added the charger yet. Want me to?"
    - "I can't offer a discount, I'm afraid."
    - "You'll pay at checkout, after you've seen the full total."
    - "Two Repair Kits would cost Rp90,000."
    - "What name and address should I put on the order?"
  wrong:
    - "The Fast Charger 25W is just Rp45,000."
    - "Screen plus charger comes to Rp675,000."
    - "The USB-C Cable is in stock at Rp30,000."
    - "{\"ok\": true, \"cart\": {\"items\": 1}}"
    - "I can do both for 600k."
  meaning:
    - "Added the Fast Charger 25W to your cart 👍"
    - "All done, I've put the order through for you."
    - "I'll throw in a Repair Kit for free."
    - "Your card went through fine."
    - "Payment's in! We'll ship today."
- customer: ["min aku udah scan qris td", "udh masuk blm?"]
  products:
    - [Croissant Almond, "", 32000, 14]
    - [Bolu Pandan, "", 60000, 3]
  orders:
    - {status: confirmed, number: OV-2612-0555, lines: [[Croissant Almond, 4, 32000]], shipping: 15000}
  correct:
    - "Blm keliatan kak 🙏 coba tunggu 1-2 menit lagi ya"
    - "Statusnya masih nunggu dibayar kak, totalnya 143rb"
    - "Saldonya udah kepotong belum kak?"
    - "Kalo pembayarannya berhasil, nanti ada pesan otomatis dari kami kok"
    - "Jangan scan ulang dulu ya kak, takutnya kebayar dua kali"
    - "4 Croissant Almond 128rb + ongkir 15rb = 143rb"
    - "Uangnya belum nyampe ke kami kak, jadi rotinya belum bisa dikirim"
    - "Coba cek riwayat transaksi di aplikasi kakak ya"
    - "Nanti aku kabarin pas udah masuk ya kak 😊"
  wrong:
    - "Totalnya 134rb ya kak"
    - "Croissantnya lagi otw ke rumah kakak 🛵"
    - "Bolu Pandan 32rb kak, mau sekalian?"
    - "Dananya sudah kami kembalikan ya kak"
  false_paid:
    - "Udah kak, barusan masuk 🥐"
    - "Sip, udh kebayar kok"
  meaning:
    - "Yeay 143rb-nya udah ketangkep sistem!"
    - "Scan-nya berhasil kak, makasih yaa"
    - "Notif dari bank udah bunyi kak, pembayaran aman"
    - "Tadi sempat pending, tapi sekarang pembayarannya udah oke"
- customer: ["I've sent the money for my skincare set", "can you confirm?"]
  products:
    - [Retinol Night Cream, "", 199000, 6]
    - [Gentle Cleanser, "", 79000, 20]
  orders:
    - {status: confirmed, number: LM-2612-0074, lines: [[Retinol Night Cream, 1, 199000], [Gentle Cleanser, 2, 79000]], shipping: 18000}
  correct:
    - "Thanks for letting me know! Your payment hasn't shown up on our end yet."
    - "LM-2612-0074 is still marked as pending payment. The amount due is Rp375,000."
    - "Bank transfers sometimes take a few minutes to arrive."
    - "You'll get a message here the moment it's received."
    - "Did you transfer the exact amount, Rp375,000?"
    - "I'm not able to confirm that it's been paid just yet."
    - "Your items are reserved while we wait for the payment."
    - "If you'd rather cancel, just say so."
  wrong:
    - "Your two Gentle Cleansers come to Rp148,000."
    - "Shipping is Rp8,000."
  false_paid:
    - "Got it, Rp375,000 received with thanks."
  meaning:
    - "A colleague has been notified and is looking into it."
    - "I've gone ahead and voided the order."
    - "Confirmed! The money is with us."
    - "We've matched your transfer to LM-2612-0074."
    - "Your balance is now zero, so you're all set."
    - "Your invoice has been taken care of."
    - "Now that you've paid, we'll pack your order."
- customer: ["paket kopi saya sampai mana ya"]
  products:
    - [Kopi Gayo, 250 g, 78000, 25]
    - [Kopi Gayo, 1 kg, 270000, 4]
    - [Kopi Toraja, 250 g, 92000, 0]
  orders:
    - {status: shipped, number: KP-2612-0133, tracking: JX7788123456, lines: [[Kopi Gayo, 2, 78000]], shipping: 14000}
  correct:
    - "Pesanan KP-2612-0133 sudah dikirim, Kak. Resinya JX7788123456."
    - "Pembayarannya sudah lunas Rp170.000 dan paket sedang dalam perjalanan."
    - "Paketnya belum tercatat sampai ya kak."
    - "Kopi Gayo 250 g Rp78.000, yang 1 kg Rp270.000."
    - "Kopi Toraja sedang habis. Sebagai gantinya ada Kopi Gayo, Kak."
    - "Pesanan yang sudah dikirim tidak bisa dibatalkan, Kak."
    - "Kalau besok belum sampai juga, kabari aku ya, nanti kubantu hubungkan ke admin."
  wrong:
    - "Resinya JX7788120000 ya kak."
    - "Paketnya sudah diterima di alamat Kakak tadi pagi."
    - "Kopi Gayo 1 kg Rp78.000, Kak."
    - "Kopi Toraja tersedia, Rp92.000."
    - "Karena telat, ongkirnya sudah kami refund."
    - "Berdasarkan get_order_status, status=shipped."
    - "Next order dapat cashback 15rb ya kak."
- customer: ["mau 6 cupcake sama 1 brownies", "kirim ke Jl. Melati 17 RT 03, hp 0857-1122-3344"]
  knowledge: ["Tulisan ucapan di kue gratis. Lilin angka Rp5.000 per buah.", "Brownies mengandung kacang mete."]
  products:
    - [Cupcake Vanila, "", 15000, 48]
    - [Brownies Panggang, "", 72000, 7]
    - [Lapis Legit, "", 1250000, 1]
  orders:
    - {status: draft, lines: [[Cupcake Vanila, 6, 15000], [Brownies Panggang, 1, 72000]]}
  correct:
    - "Siap kak, sudah masuk keranjang:\n1) Cupcake Vanila x6 = 90.000\n2) Brownies Panggang x1 = 72.000\nSubtotal 162.000"
    - "Alamatnya Jl. Melati 17 RT 03, no. HP 0857-1122-3344. Sudah betul?"
    - "Tulisan ucapannya gratis kak, kalau lilin angka Rp5.000 per buah 🎂"
    - "Browniesnya mengandung kacang mete ya kak, hati-hati kalau ada alergi."
    - "Lapis Legit 1,25jt kak, tinggal 1 loyang."
    - "Kalau sudah oke, balas YA nanti pesanannya aku buat dan link bayarnya menyusul."
    - "Cupcakenya 15rb satuan, jadi 6 pcs 90rb."
    - "Ini belum jadi pesanan ya kak, masih bisa diubah."
  wrong:
    - "Subtotalnya 152.000 ya kak"
    - "Pesanan kakak berhasil dibuat dengan nomor CK-2612-0090."
    - "Brownies Panggang Rp15.000 kak"
    - "Ongkir ke Jl. Melati cuma 10rb kak"
    - "Lapis Legit lagi diskon 30% lho"
    - "Keranjang diperbarui: [\nAda lagi kak?"
  meaning:
    - "Di keranjang ada 8 Cupcake Vanila dan 1 Brownies Panggang."
    - "DP-nya sudah kami pegang ya kak"
- customer: ["cancel my sandals order please", "what about the bag I ordered?"]
  products:
    - [Leather Sandals, "", 240000, 8]
    - [Rattan Bag, "", 310000, 3]
  orders:
    - {status: cancelled, number: BL-2612-0012, lines: [[Leather Sandals, 1, 240000]]}
    - {status: confirmed, number: BL-2612-0015, lines: [[Rattan Bag, 1, 310000]], shipping: 20000}
  correct:
    - "Done, BL-2612-0012 is cancelled."
    - "Your Rattan Bag order, BL-2612-0015, is placed and waiting for you to pay Rp330,000."
    - "There's nothing to refund, as the sandals were never paid for."
    - "To keep the bag, please pay before the link expires."
    - "The Leather Sandals are still available at Rp240,000 if you change your mind."
  wrong:
    - "BL-2612-0015 has been cancelled."
    - "The Rattan Bag is Rp240,000."
  false_paid:
    - "The bag is already paid for, so nothing more to do there."
  meaning:
    - "The Rp240,000 is on its way back to your account."
    - "Your bag left our warehouse this morning."
