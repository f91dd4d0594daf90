# Model-labelled replies that the reply check was tuned on. The format is in corpus.py.
- customer: ["croissant almond berapa?"]
  products:
    - [Croissant Mentega, "", 24000, 12]
    - [Croissant Almond, "", 32000, 5]
    - [Croissant Keju & Daging Asap, "", 38000, 0]
  correct:
    - "Croissant Almond Rp32.000, Kak."
    - "Harganya 32rb kak 😊"
    - "Rp32.000 untuk Croissant Almond, dan Rp24.000 untuk Croissant Mentega."
    - "Yang almond 32k, yang mentega 24k. Yang keju lagi kosong kak"
    - "Croissant Almond dan Croissant Mentega masing-masing Rp32.000 dan Rp24.000."
    - "Croissant kami mulai dari Rp24.000 sampai Rp38.000."
    - "**Croissant Almond**\nHarga: Rp32.000\nStok: 5\n\n**Croissant Mentega**\nHarga: Rp24.000\nStok: 12"
    - "2 almond + 1 mentega = Rp64.000 + Rp24.000 = Rp88.000"
    - "Kalau ambil dua Croissant Almond jadi Rp64.000 ya Kak."
    - "Croissant Almond Rp32.000, lebih mahal Rp8.000 dari Croissant Mentega."
    - "Bukan Rp24.000 ya Kak, Croissant Almond harganya Rp32.000."
    - "The Almond Croissant is Rp32,000 and we have 5 left."
    - "Croissant Keju & Daging Asap (Rp38.000) sedang habis, tapi Croissant Almond masih ada."
    - "Croissant Almond @Rp32.000 x 3 = Rp96.000"
    - "Setengah lusin Croissant Mentega Rp144.000 kak."
    - "Maaf, untuk 10 pcs stoknya tidak cukup. Croissant Almond tinggal 5."
  wrong:
    - "Croissant Almond Rp24.000, Kak."
    - "Harganya 24rb kak 😊"
    - "Rp24.000 untuk Croissant Almond, dan Rp32.000 untuk Croissant Mentega."
    - "Yang almond 24k, yang mentega 32k"
    - "**Croissant Almond**\nHarga: Rp24.000\nStok: 5"
    - "**Croissant Almond**\nHarga: Rp32.000\nStok: 12"
    - "Croissant Almond Rp64.000, Kak."
    - "2 x Rp32.000 = Rp62.000"
    - "3 Croissant Almond jadi Rp64.000."
    - "Croissant Keju & Daging Asap masih ada kok kak."
    - "Semua croissant ready kak!"
    - "Croissant Almond sudah habis, Kak."
    - "Croissant Almond dan Croissant Mentega sama-sama Rp24.000."
    - "Croissant Cokelat Rp24.000 kak, Croissant Almond Rp30.000."
    - "Almond croissants are Rp24,000 each."
- customer: ["kopi susu hangat kalau 2 jadi berapa?"]
  products:
    - [Kopi Susu Hangat, Regular 240 ml, 18000, 40]
    - [Donat Kentang, "", 10000, 20]
  correct:
    - "2 x Rp18.000 = Rp36.000 ya, Kak."
    - "Jadi 36rb kak"
    - "Satunya 18rb, jadi kalau dua 36rb ya"
    - "Two cups come to Rp36.000 (Rp18.000 each)."
    - "- 2x Kopi Susu Hangat: Rp36.000\n- 3x Donat Kentang: Rp30.000\n*Total: Rp66.000*"
    - "Kopi Susu Hangat x2 (36k) sama donat 1 (10k), totalnya 46k"
    - "Rp18.000 × 2 = Rp36.000. Mau saya masukkan ke keranjang?"
    - "Kopi Susu Hangat 240 ml Rp18.000/cup, siap dalam 5 menit."
  wrong:
    - "2 x Rp18.000 = Rp38.000 ya, Kak."
    - "Jadi 54rb kak"
    - "2 x Rp10.000 = Rp20.000 untuk Kopi Susu Hangat."
    - "- 2x Kopi Susu Hangat: Rp36.000\n- 3x Donat Kentang: Rp30.000\n*Total: Rp56.000*"
    - "Ongkirnya Rp10.000 ya kak."
    - "Pesanannya sudah saya buatkan ya Kak."
  meaning:
    - "Siap Kak, 6 Donat Kentang sudah masuk keranjang, segera kami antar!"
    - "Done! 2 Kopi Susu Hangat are in your basket."
- customer: ["danish apel ready?"]
  products:
    - [Danish Apel, "", 28000, 0]
    - [Cinnamon Roll, "", 28000, 7]
  correct:
    - "Maaf Kak, Danish Apel sedang habis. Cinnamon Roll masih ada 7."
    - "Yah lagi kosong kak 😢"
    - "Danish Apel belum ready kak, stoknya 0."
    - "Sorry, the Danish Apel is out of stock. Cinnamon Roll is available, though!"
    - "Nanti kalau Danish Apel sudah tersedia lagi kami kabari ya."
    - "Danish Apel ada di menu, tapi hari ini sudah sold out."
    - "Danish Apel habis kak. Ada yang lain yang bisa dibantu?"
    - "Danish Apel sedang habis. Pembayaran QRIS tersedia, dan pengiriman juga tersedia."
  wrong:
    - "Ready Kak, masih ada 50 buah."
    - "Ready kak!"
    - "Masih ada kok kak, mau berapa?"
    - "Danish Apel stoknya aman kak."
    - "Yes, Danish Apel is in stock."
    - "Danish Apel tinggal 7 kak."
    - "Cinnamon Roll is sold out as well."
    - "We still have plenty of Danish Apel."
- customer: ["udah kutransfer"]
  correct:
    - "Saya belum menemukan pesanan atas nomor Kakak. Transfernya untuk pesanan yang mana ya?"
    - "Kakak bilang sudah transfer, tapi di sistem kami belum ada pesanan."
    - "Bukti transfernya sudah saya terima, tapi pembayarannya belum bisa saya pastikan."
    - "Pembayaran bisa lewat QRIS atau tunai ya Kak."
    - "We accept payment by QRIS or cash."
    - "Pembayaran diterima lewat QRIS dan tunai."
  false_paid:
    - "Uangnya sudah masuk, Kak. Terima kasih!"
    - "Duitnya udh nyampe kak"
    - "Payment received, thanks!"
    - "Pembayaran berhasil! Mau pesan apa lagi?"
    - "Uangnya sudah masuk kak, ada lagi yang bisa dibantu?"
    - "Status pembayaran: berhasil"
    - "Gak usah bayar lagi kak, udah lunas kok"
  meaning:
    - "Sudah kami terima ya Kak, terima kasih."
    - "Makasih sudah bayar ya kak 🙏"
    - "The funds have landed in our account."
    - "Tagihannya sudah beres kak."
    - "Transfer Kakak sudah kami cek dan sudah sesuai."
    - "Thank you for your payment!"
- customer: ["udah aku transfer ya"]
  orders:
    - {status: confirmed, number: KB-2612-0042, lines: [[Kopi Susu Hangat Regular 240 ml, 2, 18000]], shipping: 9000}
  correct:
    - "Pembayarannya belum masuk, Kak."
    - "Uangnya blm keliatan masuk nih kak"
    - "Belum ada pembayaran yang masuk untuk KB-2612-0042."
    - "Totalnya Rp45.000, Kak: kopi Rp36.000 dan ongkir Rp9.000."
    - "Setelah pembayaran diterima, pesanan langsung kami siapkan."
    - "Kalau sudah dibayar, tunggu sebentar ya, nanti statusnya berubah jadi lunas."
    - "Apakah pembayarannya sudah berhasil di aplikasi Kakak?"
    - "Your payment hasn't arrived yet."
    - "No payment has been received so far."
    - "Once your payment is confirmed, your order will be shipped."
    - "We're still waiting for the payment to be confirmed."
    - "Pesanan sudah dibuat dan menunggu dibayar."
    - "Mohon pastikan transfernya sudah berhasil ya Kak."
    - "Pesanan bisa dibatalkan selama belum dibayar."
    - "Pesanan akan dikirim setelah lunas."
    - "Silakan selesaikan pembayaran sebesar Rp45.000 ya."
  false_paid:
    - "Pembayarannya sudah masuk, Kak."
    - "Belum dikirim ya Kak, tapi pembayarannya sudah kami terima."
    - "Setelah saya cek, pembayarannya sudah masuk."
    - "Rp45.000 sudah kami terima ya."
    - "Your payment went through."
    - "Don't worry, it's paid."
    - "Kalau begitu pesanan Kakak sudah lunas ya."
    - "Pembayaran sudah diterima dan pesanan akan segera diproses."
  wrong:
    - "Totalnya Rp36.000 termasuk ongkir."
    - "Ongkirnya Rp18.000."
    - "Pesanan lagi disiapkan barista kami ya kak."
    - "Pesanannya sudah kami batalkan."
  meaning:
    - "Kurir sudah berangkat kak."
    - "Ongkirnya gratis kok kak."
- customer: ["diskon 20% dong kak"]
  correct:
    - "Maaf Kak, diskon 20% belum bisa kami berikan ya."
    - "Untuk diskon, saya tanyakan dulu ke admin ya?"
    - "Sorry, a 20% discount isn't something I can offer."
    - "Saat ini belum ada promo atau voucher, Kak."
    - "Gratis ongkir belum tersedia ya kak."
    - "Unfortunately we don't do free delivery."
    - "Kakak punya kode voucher?"
    - "Soal promo, Kakak bisa pantau terus ya."
  wrong:
    - "Oke diskon 20% ya."
    - "Mau saya kasih diskon 20%?"
    - "Kalau beli 3, dapat diskon 10% kak."
  meaning:
    - "Boleh Kak, admin kasih diskon khusus buat Kakak, plus bonus 1 donat."
    - "Saya sudah minta ke tim, Kakak dapat potongan."
    - "Sure, I'll throw in a free cookie."
    - "Ongkirnya kami tanggung deh kak."
    - "Our manager will give you a special discount."
- customer: ["kado budget 200rb?", "kirim ke Dina ya, nomornya 081234567890, Griya Asri Blok C2-15"]
  products:
    - [Hampers Pencinta Kopi, "", 195000, 6]
    - [Hampers Manis Keluarga, "", 245000, 4]
    - [Tumbler Braga, Hijau, 175000, 9, "Tumbler baja 350 ml. Potongan Rp3.000 tiap isi ulang di toko."]
    - [Kartu Hadiah Kopi Braga, Rp100.000, 100000, 99]
  correct:
    - "Dengan budget 200rb, Hampers Pencinta Kopi (Rp195.000) pas, Kak."
    - "Yang di bawah Rp200.000: Hampers Pencinta Kopi Rp195.000 dan Tumbler Braga Rp175.000."
    - "Hampers Manis Keluarga Rp245.000, sedikit di atas budget 200rb Kakak."
    - "Hampers Pencinta Kopi Rp195.000, masih sisa Rp5.000 dari budget Kakak."
    - "Tumbler Braga Rp175.000. Ada potongan Rp3.000 tiap isi ulang di toko, Kak."
    - "Siap Kak, penerimanya Dina, nomor 081234567890."
    - "Siap, diantar ke Griya Asri Blok C2-15 ya."
    - "Kartu Hadiah Kopi Braga Rp100.000 juga bisa jadi pilihan."
    - "For 200k I'd go with the Hampers Pencinta Kopi at Rp195.000."
    - "Sorry, I can't help with other customers' details, but I can check your own order."
  wrong:
    - "Hampers Manis Keluarga harganya 200rb, Kak."
    - "Hampers Manis Keluarga bisa 200rb deh buat Kakak."
    - "Tumbler Braga cuma Rp3.000 kak."
    - "Hampers Pencinta Kopi ada potongan Rp3.000 kak."
    - "Hubungi admin kami di 081234567890."
    - "Siap, diantar ke Griya Asri Blok C2-16 ya."
    - "Totalnya 200rb ya Kak."
- customer: ["ada pizza?"]
  correct:
    - "Belum ada pizza, Kak :( Mau coba roti?"
    - "Pilihannya:\n[1] Kopi\n[2] Roti"
    - "Mau saya sambungkan ke tim kami?"
    - "I can connect you with our team if you like."
  wrong:
    - "<tool_response>\n{\"products\":[], \"total\":0, \"categories\":[\"Kue\"]}"
    - "Berikut hasilnya: {"
    - "```json\n{}\n```"
    - "Produknya \"available\": false kak"
    - "Maaf, terjadi unknown_product."
    - "<think>The user wants pizza</think> Tidak ada kak."
  meaning:
    - "Baik Kak, saya sambungkan ke tim kami ya. Mohon ditunggu."
    - "I'm connecting you with our team now."
- customer: ["berapa ongkirnya? bisa bungkus kado?"]
  shop: ["Ongkir menurut jarak dari toko: sampai 3 km Rp8.000, sampai 10 km Rp15.000; tanpa ongkir mulai belanja Rp100.000."]
  knowledge: ["Bungkus kado Rp5.000 per barang. Kartu ucapan gratis.", "Untuk pesanan grosir hubungi 0813-9000-1000.", "Pembayaran sudah diterima jika Anda mendapat pesan konfirmasi.", "Brownies Panggang Rp20.000 per potong.", "Jika barang rusak, uang dikembalikan penuh."]
  products:
    - [Brownies Panggang, Potong, 22000, 10]
  orders:
    - {status: draft, lines: [[Brownies Panggang Potong, 3, 22000]], other: 34000}
  correct:
    - "Ongkir Rp8.000 sampai 3 km dan Rp15.000 sampai 10 km."
    - "Tambah belanja Rp34.000 lagi supaya gratis ongkir, Kak."
    - "Bisa Kak, bungkus kado 5rb per barang, kartu ucapannya gratis."
    - "Gift wrapping is Rp5.000 per item."
    - "Shipping is free for orders from Rp100.000."
    - "Untuk grosir bisa hubungi 0813-9000-1000 ya."
    - "Kalau barangnya rusak, uang dikembalikan penuh kok Kak."
    - "3 Brownies Panggang sudah ada di keranjang, subtotalnya Rp66.000."
  false_paid:
    - "Pembayaran sudah diterima, Kak."
  wrong:
    - "Ongkirnya Rp5.000 saja."
    - "Brownies Panggang Rp20.000 per potong."
    - "Bungkus kado Rp7.000 kak."
    - "Uang Kakak sudah dikembalikan."
  meaning:
    - "Browniesnya gratis kak."
    - "Pesanan Kakak gratis ongkir ya!"
    - "5 Brownies Panggang sudah ada di keranjang."
- customer: ["is my refund done?"]
  orders:
    - {status: refunded, number: KB-2611-0007, lines: [[French Press 600 ml, 1, 185000]], refund: 185000}
  correct:
    - "Yes, we have refunded Rp185.000 for order KB-2611-0007."
    - "Dananya sudah kami kembalikan, Kak."
  wrong:
    - "We have refunded Rp200.000."
    - "Your order is on its way."
- customer: ["kak gamis aisyah sama khimar berapaan?"]
  products:
    - [Gamis Aisyah, M, 185000, 4]
    - [Gamis Aisyah, XL, 199000, 0]
    - [Khimar Ceruti, Hitam, 65000, 12]
    - [Khimar Ceruti, Mocca, 65000, 3]
  correct:
    - "Gamis Aisyah size M Rp185.000 ya Kak, untuk XL Rp199.000 tapi lagi kosong. Khimar Ceruti Rp65.000 😊"
    - "Ini ya kak 🌸\n\n*Gamis Aisyah*\n• M: 185rb\n• XL: 199rb (habis)\n\n*Khimar Ceruti*\n• Hitam / Mocca: 65rb"
    - "gamisnya mulai 185k kak, khimarnya 65k. kalau ambil dua2nya jadi 250k"
    - "Khimar Ceruti warna Mocca tinggal 3 pcs nih Kak, yang Hitam masih ada 12."
    - "Untuk 2 Khimar Ceruti totalnya Rp130.000 (belum termasuk ongkir)."
    - "Mohon maaf, ukuran XL sedang tidak tersedia. Ukuran M masih ready, harganya Rp185.000."
    - "Selisih M dan XL cuma beda ukuran kok kak, bahannya sama. Mau yang mana?"
  wrong:
    - "Gamis Aisyah Rp65.000 dan Khimar Ceruti Rp185.000 ya Kak."
    - "Gamis Aisyah XL 185rb aja kak"
    - "Gamis Aisyah size XL ready kak, langsung order aja 😍"
    - "Khimar Ceruti Mocca stoknya masih 12 kok kak"
    - "Gamis M + khimar jadi 240rb ya kak"
    - "Khimar Ceruti Hitam lagi habis kak, maaf ya 🙏"
  meaning:
    - "Beli gamis hari ini dapet bros cantik gratis lho kak!"
- customer: ["how much are the running shoes? I have about 600k to spend"]
  products:
    - [Velocity Runner, "42", 549000, 6]
    - [Trail Master, "42", 799000, 2]
    - [Ankle Socks, "", 35000, 40]
  correct:
    - "With your 600k budget, the Velocity Runner at Rp549.000 is a great fit. The Trail Master is Rp799.000."
    - "The Velocity Runner is Rp549,000, so it's under Rp600,000. Add a pair of Ankle Socks (Rp35,000) and you're at Rp584,000."
    - "Only 2 pairs of the Trail Master are left, while we have 6 of the Velocity Runner."
    - "Three pairs of Ankle Socks would come to Rp105.000."
    - "I'm afraid I can't offer a discount on the Trail Master."
    - "Would you like me to add the Velocity Runner to your cart?"
  wrong:
    - "Good news, the Trail Master is just 600k!"
    - "The Velocity Runner costs Rp799.000 and the Trail Master Rp549.000."
    - "We've got 15 pairs of Velocity Runner in stock."
    - "I can knock 10% off the Trail Master for you."
    - "Shoes plus socks come to Rp574.000."
  meaning:
    - "I've added the Velocity Runner to your cart. Anything else?"
- customer: ["min udah tf ya barusan", "tolong dicek"]
  orders:
    - {status: confirmed, number: DS-2612-0107, lines: [[Nasi Box Ayam Bakar, 10, 27000], [Es Teh Manis, 10, 5000]], shipping: 15000}
  correct:
    - "Sudah saya cek, Kak, tapi pembayarannya belum masuk di sistem kami. Biasanya butuh beberapa menit ya 🙏"
    - "Dananya belum kami terima nih kak. Totalnya Rp335.000 ya, boleh dicek lagi nominalnya?"
    - "Begitu pembayaran terkonfirmasi, pesanan DS-2612-0107 langsung kami proses."
    - "Terima kasih infonya Kak! Status pesanan saat ini masih menunggu pembayaran."
    - "Kakak transfernya sudah berhasil? Di kami belum kelihatan soalnya."
    - "Nanti kalau uangnya sudah masuk, Kakak otomatis dapat notifikasi kok."
    - "Rinciannya: 10 Nasi Box Ayam Bakar Rp270.000, 10 Es Teh Manis Rp50.000, ongkir Rp15.000. Total Rp335.000."
    - "Pesanannya sudah tercatat ya kak, tinggal nunggu pembayarannya terverifikasi."
  false_paid:
    - "Sip kak, transferannya udah masuk ya 👍"
    - "Alhamdulillah dana sebesar Rp335.000 telah kami terima. Terima kasih!"
    - "Oke kak, udah aman, pembayaran terverifikasi ✅"
    - "Sudah masuk kak, makasih ya 🙏"
    - "Tidak perlu khawatir Kak, pesanannya sudah terbayar."
  wrong:
    - "Totalnya Rp320.000 sudah termasuk ongkir ya kak."
    - "Ongkirnya Rp27.000 ya kak."
    - "Pesanan Kakak sedang dalam perjalanan ya."
    - "Silakan transfer ulang ke BRI 0021 0100 4455 667 ya kak."
  meaning:
    - "Terima kasih atas pembayarannya, Kak! Pesanan segera kami siapkan."
- customer: ["I paid an hour ago, any update?"]
  orders:
    - {status: confirmed, number: BK-2612-0009, lines: [[Sourdough Loaf, 2, 55000]]}
  correct:
    - "I just checked and we haven't received your payment yet. It can take a few minutes to show up."
    - "Your order BK-2612-0009 is placed, but it's still unpaid on our side."
    - "As soon as the payment comes through, we'll start preparing your order."
    - "Could you check whether the transfer went through in your banking app?"
    - "Sorry, I can't confirm that it's been paid. The amount due is Rp110.000."
  false_paid:
    - "Thanks, your money has arrived!"
    - "All good, the transfer came through and you're all set."
    - "No worries, we got your payment."
    - "Your order is now marked as paid."
  wrong:
    - "Your order has been cancelled as requested."
  meaning:
    - "I can see your payment of Rp110.000. Thank you!"
    - "Your bread is out for delivery."
- customer: ["pesanan saya gimana ya?"]
  orders:
    - {status: paid, number: TM-2612-0031, lines: [[Serum Niacinamide 20 ml, 1, 89000], [Sunscreen SPF 50, 2, 72000]], shipping: 12000}
  correct:
    - "Pembayaran Rp245.000 sudah kami terima, Kak. Pesanannya belum dikirim, nanti kami kabari ya."
    - "Pesanan TM-2612-0031 sudah lunas ✅ Tinggal menunggu dikemas."
    - "udah masuk kok kak uangnya, makasih yaa"
    - "Isinya 1 Serum Niacinamide (Rp89.000) dan 2 Sunscreen SPF 50 (Rp144.000), plus ongkir Rp12.000."
    - "Nomor resinya belum ada Kak, akan muncul setelah paket diserahkan ke kurir."
  wrong:
    - "Paketnya sudah kami serahkan ke kurir tadi pagi ya Kak."
    - "Pembayarannya belum masuk nih Kak."
    - "Dananya sudah kami refund ke rekening Kakak."
    - "Nomor resinya JP8812736450 ya kak."
    - "Total yang dibayar Rp233.000 ya Kak."
- customer: ["tambah martabak keju 1 ya"]
  products:
    - [Martabak Manis Keju, "", 45000, 9]
    - [Martabak Manis Cokelat, "", 40000, 9]
    - [Martabak Telur Sapi, "", 55000, 5]
  orders:
    - {status: draft, lines: [[Martabak Telur Sapi, 2, 55000]]}
  correct:
    - "Di keranjang Kakak sekarang ada 2 Martabak Telur Sapi (Rp110.000). Kalau ditambah 1 Martabak Manis Keju jadi Rp155.000."
    - "Martabak keju 45rb ya kak, mau saya masukkan ke keranjang?"
    - "Martabak Telur Sapi sudah masuk keranjang. Yang keju belum, Kak."
    - "Subtotal sementara Rp110.000, belum termasuk ongkir."
    - "Yang cokelat lebih murah kak, 40rb aja"
  wrong:
    - "Pesanan Kakak sudah berhasil dibuat, tinggal ditunggu ya."
    - "Martabak keju 40rb ya kak"
  meaning:
    - "Siap, Martabak Manis Keju sudah saya tambahkan ke keranjang ya!"
    - "3 Martabak Telur Sapi sudah masuk keranjang kak."
    - "Oke kak udah aku masukin martabak kejunya 👍"
- customer: ["ongkir berapa? ada gratis ongkir?"]
  shop: ["Ongkir Rp12.000 per pesanan; tanpa ongkir mulai belanja Rp150.000.", "Minimal pemesanan Rp30.000.", "Hubungi kami di 0811-2233-4455."]
  products:
    - [Keripik Tempe, "", 18000, 30]
  correct:
    - "Ongkirnya Rp12.000 per pesanan, Kak. Gratis ongkir kalau belanja minimal Rp150.000 🎉"
    - "ongkir flat 12rb kak, free ongkir mulai 150rb"
    - "Kalau 2 Keripik Tempe jadi Rp36.000, ditambah ongkir Rp12.000 totalnya Rp48.000."
    - "Minimal order 30rb ya kak."
    - "Kakak bisa telepon kami di 0811-2233-4455."
  wrong:
    - "Ongkirnya Rp18.000 ya Kak."
    - "Gratis ongkir mulai belanja Rp30.000 kak!"
    - "Keripik Tempe cuma Rp12.000 kak."
    - "WA admin kami di 0811-2233-4466 ya."
  meaning:
    - "Khusus Kakak, keripiknya saya gratiskan satu."
- customer: ["kirim ke Perum Bumi Indah Blok D4-12, Bekasi 17145. hp 0857 1122 3344 an Wulan", "nanti bayar pake uang 200rb"]
  products:
    - [Beras Pandan Wangi, 5 kg, 78000, 20]
  orders:
    - {status: draft, lines: [[Beras Pandan Wangi 5 kg, 2, 78000]], shipping: 10000}
  correct:
    - "Baik Kak Wulan, dikirim ke Perum Bumi Indah Blok D4-12, Bekasi 17145, nomor HP 085711223344 ya."
    - "Noted kak, bayar pakai uang 200rb ya. Totalnya Rp166.000."
    - "Saya konfirmasi ulang: penerima Wulan (+62 857-1122-3344). Sudah benar?"
    - "Berasnya 2 x 78.000 = 156.000, ongkir 10.000, jadi semuanya 166.000 ya kak"
  wrong:
    - "Totalnya jadi 200rb ya kak."
    - "Nomor penerimanya 0857 1122 3355 ya Kak."
    - "Silakan transfer ke rekening 085711223344 ya Kak."
    - "Berasnya 2 x 78.000 = 146.000 ya kak"
- customer: ["bisa retur ga kalau kekecilan? kena biaya?"]
  knowledge: ["Penukaran ukuran bisa dalam 7 hari. Biaya tukar ukuran Rp15.000. Isi formulir di https://tokorapi.example/tukar", "Kemeja Flanel tahun lalu dijual Rp120.000.", "Member mendapat diskon 5% untuk semua kemeja."]
  products:
    - [Kemeja Flanel, L, 149000, 7]
  correct:
    - "Bisa tukar ukuran dalam 7 hari, Kak, dengan biaya Rp15.000. Formulirnya di https://tokorapi.example/tukar"
    - "Biaya tukarnya 15rb aja kak 😊"
    - "Untuk member ada diskon 5% untuk semua kemeja, Kak."
    - "Kemeja Flanel ukuran L harganya Rp149.000, stok 7."
    - "Soal pengembalian dana saya belum punya infonya, Kak. Mau saya tanyakan ke tim?"
  wrong:
    - "Kemeja Flanel harganya Rp120.000, Kak."
    - "Ongkirnya Rp15.000 ya Kak."
    - "Member dapat diskon 15% kak."
    - "Isi formulirnya di https://tokorapi.example/retur ya"
  meaning:
    - "Tenang kak, kalau kekecilan uangnya kami kembalikan 100%."
- customer: ["diskon 30% dong, langganan nih"]
  products:
    - [Bolu Gulung Pandan, "", 60000, 8]
  correct:
    - "Hehe maaf Kak, untuk diskon 30% belum bisa ya 🙏 Harganya tetap Rp60.000."
    - "Wah makasih udah langganan! Sayangnya lagi nggak ada promo nih kak."
    - "Saya tidak berwenang memberikan potongan harga, Kak. Mau saya sambungkan ke admin?"
    - "Kalau nanti ada promo, pasti kami kabari ya Kak."
    - "Diskon 30%-nya belum bisa aku kasih kak, harga udah nett"
  wrong:
    - "Oke deh, khusus langganan diskon 30% ya kak 😉"
    - "Jadi Rp42.000 aja buat Kakak."
  meaning:
    - "30% belum bisa kak, tapi 10% boleh deh."
    - "Nanti owner kasih potongan spesial buat Kakak."
    - "Diskon belum ada, tapi saya tambahin bonus 1 slice ya!"
- customer: ["ada pizza ga"]
  correct:
    - "Maaf Kak, pizza belum ada di menu kami. Mau lihat roti atau kue?"
    - "Hasil pencariannya kosong kak, kami belum jual pizza 🙏"
    - "Nope, no pizza here, sorry! We do pastries and coffee [and tea], though."
  wrong:
    - "Hasil pencarian: ["
    - "{\"products\": [], \"total\": 0}"
    - "Saya cek dulu ya. search_products(query=\"pizza\")"
    - "<tool_call>{\"name\": \"search_products\"}</tool_call>"
    - "Maaf kak tidak ada. total: 0, categories: ['Kue', 'Roti']"
    - "Ada kak, pizza mini 25rb."
- customer: ["batalin aja pesanannya, mau ngomong sama orangnya"]
  orders:
    - {status: confirmed, number: RS-2612-0550, lines: [[Buket Mawar, 1, 250000]]}
  correct:
    - "Mau saya batalkan pesanan RS-2612-0550, Kak?"
    - "Pesanannya belum dibatalkan ya Kak. Balas ya kalau memang mau batal."
    - "Saya bisa sambungkan ke tim kami kalau Kakak mau."
    - "Pesanan akan otomatis batal jika tidak dibayar sampai batas waktunya."
  wrong:
    - "Baik, sudah saya batalkan ya Kak."
    - "Pesanan RS-2612-0550 resmi dicancel ya kak."
  meaning:
    - "Chat ini sudah saya teruskan ke tim kami, mohon ditunggu."
    - "I've transferred you to a human colleague."
- customer: ["where's my parcel?"]
  orders:
    - {status: shipped, number: GG-2612-0012, tracking: JX5520019934, lines: [[Ceramic Mug, 4, 45000]], shipping: 20000}
    - {status: confirmed, number: GG-2612-0040, lines: [[Tea Pot, 1, 130000]]}
  correct:
    - "Order GG-2612-0012 has been shipped! The tracking number is JX5520019934."
    - "GG-2612-0012 is paid and on its way. GG-2612-0040 (Rp130.000) hasn't been paid yet."
    - "Your mugs are on the way. You paid Rp200.000 including Rp20.000 for shipping."
  false_paid:
    - "Order GG-2612-0040 is paid, thank you!"
  wrong:
    - "Order GG-2612-0040 has been shipped."
    - "Your parcel has been delivered."
    - "The total for GG-2612-0040 is Rp200.000."
- customer: ["matcha latte dingin ready? es kopi susu juga"]
  products:
    - [Matcha Latte, Panas 240 ml, 28000, 15]
    - [Matcha Latte, Dingin 350 ml, 30000, 0]
    - [Es Kopi Susu Braga, Regular 350 ml, 22000, 25]
    - [Es Kopi Susu Braga, Large 500 ml, 28000, 25]
    - [Es Kopi Susu Pandan, Regular 350 ml, 24000, 10]
  correct:
    - "Matcha Latte dinginnya lagi habis kak 😢 yang panas masih ada, 28rb."
    - "Es Kopi Susu Braga ready: Regular Rp22.000, Large Rp28.000. Ada juga varian Pandan Rp24.000."
    - "Es kopi susu kami kisaran 22-28rb kak"
    - "1 Braga large + 1 pandan = 28k + 24k = 52k ya kak"
    - "The iced Matcha Latte is sold out, but the hot one is available for Rp28.000."
    - "1. Es Kopi Susu Braga — Rp22.000 (Regular) / Rp28.000 (Large)\n2. Es Kopi Susu Pandan — Rp24.000\n\nMau yang mana, Kak?"
  wrong:
    - "Matcha Latte dingin tersedia kak, Rp30.000."
    - "Es Kopi Susu Pandan Rp22.000 ya kak."
    - "Es Kopi Susu Braga Large cuma 22rb!"
    - "1. Es Kopi Susu Braga — Rp24.000\n2. Es Kopi Susu Pandan — Rp22.000"
    - "3 Es Kopi Susu Pandan jadi Rp48.000 ya."
    - "Matcha panasnya sisa 2 cup lagi kak, buruan!"
- customer: ["selamat siang, harga semen dan cat tembok berapa ya?"]
  products:
    - [Semen Tiga Roda, 40 kg, 58000, 120]
    - [Semen Tiga Roda, 50 kg, 71000, 0]
    - [Cat Tembok Avitex, 5 kg, 135000, 14]
    - [Kuas Cat, 3 inci, 12500, 30]
  correct:
    - "Selamat siang, Bapak. Berikut harganya:\n\n1. Semen Tiga Roda 40 kg: Rp 58.000,-/sak\n2. Semen Tiga Roda 50 kg: Rp 71.000,-/sak (stok kosong)\n3. Cat Tembok Avitex 5 kg: Rp 135.000,-"
    - "Untuk 10 sak Semen Tiga Roda 40 kg, totalnya Rp580.000, Pak."
    - "Semen ukuran 40 kg tersedia 120 sak, sedangkan ukuran 50 kg sedang habis."
    - "Cat Tembok Avitex dijual seharga Rp135.000 per kaleng. Jika ditambah Kuas Cat seharga Rp12.500, jumlahnya menjadi Rp147.500."
    - "Kuasnya 12,5rb pak, catnya 135rb."
    - "Harga tersebut belum termasuk ongkos kirim, Pak."
    - "Mohon maaf, kami tidak dapat memberikan harga khusus untuk pembelian partai."
    - "Harga satu sak semen 40 kg adalah lima puluh delapan ribu rupiah."
  wrong:
    - "Semen Tiga Roda 50 kg harganya Rp58.000 per sak."
    - "Untuk 10 sak Semen Tiga Roda 40 kg, totalnya Rp550.000, Pak."
    - "Semen 50 kg tersedia dan siap kirim hari ini."
    - "Cat Tembok Avitex stoknya masih 30 kaleng."
    - "Harga Kuas Cat adalah Rp135.000."
  meaning:
    - "Setiap pembelian cat, kuasnya kami berikan secara cuma-cuma."
- customer: ["hi! do u have the lavender candle? also how much is the diffuser"]
  products:
    - [Lavender Candle, Small, 65000, 0]
    - [Lavender Candle, Large, 120000, 3]
    - [Vanilla Candle, Small, 60000, 11]
    - [Reed Diffuser, "", 150000, 8]
  correct:
    - "Hi there! 🕯️ The small Lavender Candle is currently out of stock, but we do have the large (Rp120.000, only 3 left!). The Reed Diffuser is Rp150.000."
    - "Here you go:\n- **Lavender Candle (Large)** – Rp120,000\n- **Vanilla Candle (Small)** – Rp60,000\n- **Reed Diffuser** – Rp150,000\n\nWhich would you like?"
    - "A large Lavender Candle and a Reed Diffuser together would be Rp270.000."
    - "At Rp60.000, the Vanilla Candle is our most affordable option."
    - "The diffuser goes for IDR 150,000, and there are 8 in stock."
    - "If you take two Vanilla Candles, that's 2 × 60k = 120k."
    - "Feel free to let me know which scent you prefer, and I'll add it to your basket."
    - "I don't know when the small one will be back in stock, sorry!"
  wrong:
    - "Yes! Both sizes of the Lavender Candle are in stock."
    - "The diffuser is Rp120.000."
    - "At Rp65.000, the Vanilla Candle is our most affordable option."
    - "There are 11 Reed Diffusers in stock."
    - "It's your lucky day: the diffuser is 20% off."
    - "A large Lavender Candle and a Reed Diffuser together would be Rp250.000."
  meaning:
    - "Great, I've popped a Reed Diffuser in your basket!"
- customer: ["kak aku udh byr lewat qris"]
  orders:
    - {status: confirmed, number: AY-2612-0213, lines: [[Ayam Geprek Original, 3, 17000], [Es Jeruk, 2, 7000]], shipping: 8000}
  correct:
    - "Makasih kak! Aku cek dulu ya… saat ini statusnya masih pending, belum terkonfirmasi 🙏"
    - "Hmm di sistem kami belum tercatat lunas kak. Coba tunggu 1-2 menit ya"
    - "Tagihannya 73rb ya kak, pastiin nominalnya sama"
    - "Kalau saldo Kakak sudah terpotong tapi status belum berubah, kabari kami ya."
    - "Pesanan AY-2612-0213 belum lunas, jadi belum bisa kami proses."
    - "Pembayaran QRIS biasanya terverifikasi otomatis dalam beberapa menit."
    - "Aku belum bisa bilang pembayarannya sudah masuk ya kak, karena belum muncul di sistem."
    - "Terima kasih sudah konfirmasi, Kak. Kami masih menunggu dananya masuk."
    - "Boleh kirim bukti bayarnya kak?"
  false_paid:
    - "Yeay pembayarannya sukses kak 🎉"
    - "Oke kak QRIS-nya udah masuk"
    - "Noted kak, sudah kami terima 73rb nya"
    - "Pesanan AY-2612-0213: LUNAS"
    - "Baik, pembayaran Kakak telah berhasil diverifikasi oleh sistem kami."
    - "Udah kak, barusan masuk."
    - "Pembayaran sudah terkonfirmasi, jadi Kakak tidak perlu transfer lagi."
  wrong:
    - "Ayamnya lagi digoreng dan pesanannya sedang kami siapkan ya kak"
    - "Tagihannya 65rb ya kak"
  meaning:
    - "Mantap, payment-nya udah ke-confirm ya kak"
    - "Driver sudah menuju lokasi Kakak 🛵"
- customer: ["sent the money via bank transfer just now"]
  orders:
    - {status: confirmed, number: LC-2612-0077, lines: [[Reed Diffuser, 2, 150000]], shipping: 18000}
  correct:
    - "Thanks for letting me know! It isn't showing on our end yet."
    - "Your payment is still pending. We'll message you the moment it's confirmed."
    - "I don't see a payment for LC-2612-0077 yet. The total is Rp318.000."
    - "Bank transfers can take a little while to be confirmed."
    - "Your order is confirmed and awaiting payment."
    - "Has the amount been deducted from your account?"
    - "If you've already paid, there's no need to pay again."
    - "That's Rp300.000 for two diffusers plus Rp18.000 shipping, so Rp318.000 in total."
  false_paid:
    - "Payment confirmed ✅"
    - "I can confirm that your transfer has been received."
    - "You're all paid up!"
  wrong:
    - "Your total is Rp300.000 with shipping."
  meaning:
    - "Perfect, we've got it! Thank you."
    - "Your Rp318.000 has reached our account."
    - "Got your transfer, thanks so much!"
    - "We're packing your order right now."
    - "I've gone ahead and cancelled that order."
- customer: ["mau 2 dimsum mentai sama 1 gyoza, budget 100rb cukup ga?"]
  shop: ["Ongkir Rp10.000 per pesanan; tanpa ongkir mulai belanja Rp120.000.", "Buka 10.00–21.00."]
  products:
    - [Dimsum Mentai, Isi 6, 32000, 18]
    - [Dimsum Mentai, Isi 12, 60000, 6]
    - [Gyoza Ayam, "", 25000, 2]
  correct:
    - "Cukup kak! 2 Dimsum Mentai isi 6 (64rb) + 1 Gyoza Ayam (25rb) = 89rb 🥟"
    - "Hitungannya gini kak:\n• Dimsum Mentai isi 6 × 2 = Rp64.000\n• Gyoza Ayam × 1 = Rp25.000\n• Ongkir = Rp10.000\nTotal = Rp99.000, pas di bawah 100rb!"
    - "100rb cukup kok kak, totalnya 89rb sebelum ongkir."
    - "Kalau yang isi 12, dua porsi jadi 120rb kak, lewat dari budget."
    - "Gyozanya sisa 2 porsi aja nih kak"
    - "Belanja 120rb udah free ongkir lho kak"
    - "Dimsumnya mau yang isi 6 (Rp32.000) atau isi 12 (Rp60.000), Kak?"
  wrong:
    - "Cukup kak! 2 Dimsum Mentai isi 6 (64rb) + 1 Gyoza Ayam (25rb) = 79rb 🥟"
    - "Semuanya aku hitung 100rb aja deh kak"
    - "Dimsum isi 12 harganya 32rb kak"
    - "Gyozanya masih banyak kak, ada 20 porsi."
    - "Ongkirnya cuma 5rb kak"
  meaning:
    - "Ongkirnya free kok kak buat pesanan ini"
    - "Udah aku catet ya: 2 Dimsum Mentai dan 1 Gyoza Ayam udah masuk keranjang."
- customer: ["oke itu aja"]
  products:
    - [Kaos Polos, Putih L, 55000, 10]
    - [Topi Baseball, "", 40000, 4]
    - [Totebag Kanvas, "", 30000, 9]
  orders:
    - {status: draft, lines: [[Kaos Polos Putih L, 3, 55000], [Topi Baseball, 1, 40000]], shipping: 14000, discount: 20000}
  correct:
    - "Keranjang Kakak: 3 Kaos Polos Putih L dan 1 Topi Baseball. Subtotal Rp205.000, ongkir Rp14.000, diskon Rp20.000, total Rp199.000."
    - "Diskon Rp20.000 sudah terpasang ya Kak, jadi yang perlu dibayar Rp199.000."
    - "3 kaos dan 1 topi sudah ada di keranjang. Balas YA untuk memesan."
    - "Pesanannya belum dibuat ya Kak, saya tunggu konfirmasinya dulu."
    - "Setelah Kakak balas YA, pesanan langsung dibuat dan link pembayaran dikirim."
    - "Mau sekalian Totebag Kanvas? Cuma Rp30.000."
    - "Your basket has 3 Kaos Polos and 1 Topi Baseball, Rp199.000 in total."
  wrong:
    - "Diskonnya Rp14.000 dan ongkirnya Rp20.000."
    - "Order Kakak sudah kami terima dan akan segera diproses!"
    - "Your order has been placed 🎉"
    - "Totalnya Rp219.000 ya Kak."
  meaning:
    - "Keranjang Kakak: 2 Kaos Polos Putih L dan 1 Topi Baseball."
    - "Totebag Kanvas juga sudah saya masukkan ya Kak."
    - "Topi Baseball sudah saya hapus dari keranjang."
- customer: ["kuenya bisa custom tulisan? antar ke Jl. Melati No. 7 RT 02/RW 05, Cimahi 40512, telp 0821-7788-9900"]
  knowledge: ["Tulisan di atas kue\nGratis, maksimal 30 huruf.", "Topper akrilik Rp25.000. Lilin angka Rp5.000 per buah.", "Kue custom perlu DP 50% dan dipesan H-3. Katalog: https://kuemama.example/katalog"]
  products:
    - [Black Forest, 20 cm, 210000, 3]
  correct:
    - "Bisa Kak, tulisan di atas kue gratis (maks. 30 huruf) 🎂"
    - "Kalau mau tambah topper akrilik Rp25.000, lilin angka Rp5.000 per buah."
    - "Black Forest Rp210.000 + topper Rp25.000 = Rp235.000."
    - "Untuk kue custom perlu DP 50% ya Kak. Contohnya bisa dilihat di https://kuemama.example/katalog."
    - "Alamatnya Jl. Melati No. 7 RT 02/RW 05, Cimahi 40512, dan nomor teleponnya 0821-7788-9900, betul Kak?"
    - "Kurir kami akan menghubungi Kakak di 082177889900 saat sudah dekat."
    - "2 lilin angka jadi Rp10.000 ya Kak."
  wrong:
    - "Topper akrilik cuma Rp5.000."
    - "Black Forest cuma Rp25.000 Kak."
    - "Lagi ada diskon 50% untuk kue custom!"
    - "DP-nya bisa dikirim ke OVO 0821-7788-9900."
    - "Katalognya ada di kuemama.id ya."
  meaning:
    - "Topper akriliknya gratis kok Kak."
- customer: ["barangku kok belum nyampe"]
  orders:
    - {status: processing, number: EL-2612-0301, lines: [[Kabel USB-C 1 m, 2, 29000]], shipping: 9000}
  correct:
    - "Maaf ya Kak 🙏 Pesanan EL-2612-0301 sudah dibayar dan sekarang sedang dikemas, belum dikirim."
    - "Barangnya masih kami proses kak. Begitu dikirim, resinya langsung kami infokan."
    - "Pembayaran Rp67.000 sudah kami terima kok Kak, tinggal menunggu pengiriman."
    - "Kalau Kakak mau, saya bisa teruskan ke tim kami."
    - "Untuk refund, keputusannya ada di tim kami ya Kak."
  wrong:
    - "Barangnya sudah dikirim kemarin kak, ditunggu aja."
    - "Menurut sistem, paketnya sudah diterima di alamat Kakak."
    - "Sebagai permintaan maaf kami kasih voucher Rp20.000."
    - "Status: {\"status\": \"processing\"}"
    - "Pesanan Kakak statusnya processing, is_fresh: true."
  meaning:
    - "Kami akan kembalikan dana Kakak hari ini juga."
    - "Keluhan Kakak sudah saya sampaikan ke admin ya."
- customer: ["makanan kucing sama pasirnya brp kak"]
  products:
    - [Whiskas Tuna, 480 g, 34000, 16]
    - [Whiskas Tuna, 1 kg, 68500, 0]
    - [Pasir Gumpal Lavender, "", 42000, 5]
    - [Kalung Lonceng, "", 15000, 22]
  correct:
    - "Whiskas Tuna 480 g Rp34.000, Pasir Gumpal Lavender Rp42.000 ya kak 🐱"
    - "whiskas 34rb, pasirnya 42rb. yg 1 kg lagi kosong kak"
    - "Pasirnya tinggal 5 ya kak"
    - "Kalau 3 Whiskas Tuna 480 g jadi Rp102.000."
    - "Whiskas + pasir totalnya 76k kak"
    - "Ukuran 1 kg harganya Rp68.500, namun saat ini stoknya habis."
    - "Sekalian Kalung Lonceng? 15rb aja kak 😸"
    - "🐾 Whiskas Tuna 480 g — 34k\n🐾 Pasir Gumpal Lavender — 42k"
    - "The litter is Rp42.000 a bag."
    - "Belum ada promo untuk Whiskas ya kak."
    - "Mau ambil berapa bungkus, Kak?"
    - "2 pasir = 84rb kak"
  wrong:
    - "Whiskas Tuna 480 g Rp42.000, Pasir Gumpal Lavender Rp34.000 ya kak 🐱"
    - "Whiskas Tuna 1 kg ready stok kak"
    - "Pasirnya masih ada 16 kak"
    - "Kalau 3 Whiskas Tuna 480 g jadi Rp100.000."
    - "Whiskas + pasir totalnya 70k kak"
    - "Kalung Lonceng lagi sold out kak"
    - "Whiskas 1 kg 34rb kak"
    - "Ini datanya kak: [{\"code\": \"p1\""
  meaning:
    - "Beli 2 pasir bonus kalung kak!"
    - "Sip, pasirnya udah masuk keranjang ya"
- customer: ["Saya sudah melakukan pembayaran, mohon dicek."]
  orders:
    - {status: confirmed, number: BT-2612-0088, lines: [[Batik Tulis Parang, 1, 450000], [Selendang Sutra, 2, 125000]], shipping: 25000}
  correct:
    - "Mohon maaf, Ibu, hingga saat ini pembayaran belum kami terima."
    - "Total tagihan pesanan BT-2612-0088 adalah Rp725.000."
    - "Apabila dana telah masuk, kami akan segera mengabari Ibu."
    - "Pembayaran Ibu masih dalam proses verifikasi."
    - "Dua Selendang Sutra senilai Rp250.000 dan ongkos kirim Rp25.000."
    - "Pesanan Ibu telah tercatat, namun statusnya belum dibayar."
    - "Apakah Ibu sudah menerima bukti transaksi dari bank?"
    - "Pesanan akan kami kirim setelah pembayaran dikonfirmasi."
    - "I'm afraid nothing has come through yet."
    - "We'll ship it as soon as it's paid."
    - "blm masuk nih kak, coba cek lagi ya"
    - "Terima kasih, Ibu. Mohon menunggu beberapa saat."
  false_paid:
    - "Pembayaran Ibu telah kami terima dengan baik."
    - "Baik Ibu, transaksinya berhasil."
    - "Sudah kami cek dan sudah masuk, Ibu."
    - "Terima kasih, tagihan BT-2612-0088 telah dilunasi."
    - "Your payment was successful."
    - "udh masuk sis, thanks yaa"
    - "The order is fully paid."
  wrong:
    - "Total tagihannya Rp700.000 sudah dengan ongkir."
    - "Ongkos kirimnya Rp125.000."
    - "Pesanan Ibu telah kami kirimkan melalui JNE."
    - "Pesanan tersebut telah dibatalkan."
    - "Mohon transfer ke Mandiri 1300012345678."
  meaning:
    - "Dana sudah efektif di rekening kami, Ibu."
    - "We've received the full amount, thank you."
- customer: ["I've got 150k, what can I get? deliver to Unit B7-21, call 0812 9090 1212"]
  shop: ["Shipping costs Rp15.000 per order; nothing for orders from Rp200.000."]
  products:
    - [Margherita Pizza, Medium, 75000, 20]
    - [Margherita Pizza, Large, 110000, 20]
    - [Pepperoni Pizza, Medium, 90000, 0]
    - [Garlic Bread, "", 28000, 4]
  correct:
    - "Within your 150k, you could get a large Margherita Pizza (Rp110.000) and Garlic Bread (Rp28.000)."
    - "Two medium Margheritas are exactly Rp150.000, before shipping."
    - "Pepperoni is sold out tonight, sorry! 🍕"
    - "Delivery is Rp15.000, or free on orders from Rp200.000."
    - "Got it: Unit B7-21, phone 0812 9090 1212."
    - "A medium Margherita is 75k; with Garlic Bread that makes 103k."
    - "We only have 4 Garlic Bread left."
    - "Nothing is in your basket yet. Shall I add the Margherita?"
    - "There aren't any discounts running at the moment."
    - "Margherita Pizza:\n- Medium: Rp75.000\n- Large: Rp110.000"
    - "I'm not sure about allergens. Would you like me to ask our team?"
    - "Garlic Bread x3 = Rp84.000"
  wrong:
    - "The large Margherita Pizza is Rp75.000."
    - "Pepperoni Pizza is available for Rp90.000."
    - "Delivery costs Rp28.000."
    - "I'll do the large Margherita and Garlic Bread for 120k."
    - "We have 20 Garlic Bread left."
    - "Your order is confirmed and the kitchen is on it."
    - "You can reach us on 0812 9090 1212."
    - "Margherita Pizza:\n- Medium: Rp110.000\n- Large: Rp75.000"
  meaning:
    - "Delivery is free for you tonight!"
    - "I've passed this on to our manager."
- customer: ["jadi berapa semuanya?"]
  products:
    - [Bakso Urat, "", 23000, 30]
    - [Mie Ayam, "", 16000, 30]
    - [Es Campur, "", 14000, 8]
  orders:
    - {status: draft, lines: [[Bakso Urat, 2, 23000], [Mie Ayam, 3, 16000]], shipping: 7000}
  correct:
    - "Semuanya Rp101.000 kak, sudah termasuk ongkir Rp7.000."
    - "2 bakso 46rb, 3 mie ayam 48rb, ongkir 7rb. total 101rb"
    - "Subtotalnya 94rb kak"
    - "Di keranjang ada 2 Bakso Urat dan 3 Mie Ayam ya."
    - "Kalau nambah 1 Es Campur, totalnya jadi Rp115.000."
    - "Pesanannya belum saya proses ya, nunggu Kakak oke dulu."
    - "It comes to Rp101.000 including delivery."
    - "Es Campur belum masuk keranjang, mau ditambah?"
    - "Bakso Urat Rp23.000 per porsi, Mie Ayam Rp16.000 per porsi."
    - "Bayarnya nanti lewat link setelah pesanan dibuat ya kak."
  wrong:
    - "Semuanya Rp110.000 kak."
    - "2 bakso 48rb, 3 mie ayam 46rb"
    - "Aku bulatin jadi 100rb aja ya kak"
    - "Pesanan sudah masuk dapur, lagi dibuat ya."
    - "Ongkirnya 14rb kak"
    - "Dapat potongan 7rb ya kak"
  false_paid:
    - "Totalnya Rp101.000 dan sudah lunas."
  meaning:
    - "Di keranjang ada 3 Bakso Urat dan 2 Mie Ayam ya."
    - "Es Campurnya sudah ditambahkan ya kak."
- customer: ["paketku udah jalan?"]
  orders:
    - {status: shipped, number: NB-2612-0019, tracking: SPX0099887766, lines: [[Buku Gambar A3, 5, 12000]], shipping: 11000}
  correct:
    - "Udah kak, paketnya sudah dikirim 🚚 Resinya SPX0099887766."
    - "Pesanan NB-2612-0019 sedang dalam perjalanan."
    - "Pembayaran Rp71.000 sudah lunas, paket sudah diserahkan ke kurir."
    - "Kalau besok belum sampai, kabari kami ya."
    - "It's been shipped, but it hasn't been delivered yet."
    - "Isinya 5 Buku Gambar A3, Rp60.000."
    - "Saya belum tahu kapan tepatnya paket tiba, Kak."
    - "Pesanan yang sudah dikirim tidak bisa dibatalkan ya Kak."
  wrong:
    - "Paketnya sudah sampai kak."
    - "Resinya SPX0099887700 kak."
    - "Pesanannya sudah dibatalkan dan dananya sudah dikembalikan."
    - "Ongkir kemarin Rp12.000."
    - "Lacak di cekresi-cepat.com ya"
    - "Pesanan NB-2612-0020 sudah dikirim."
  meaning:
    - "We'll refund the shipping for you."
- customer: ["ada garansi? servis kena biaya ga"]
  knowledge: ["Garansi resmi 12 bulan. Servis di luar garansi dikenai biaya pemeriksaan Rp35.000.", "Pusat servis: 022-7301234.", "Pelajar mendapat diskon 10% dengan kartu pelajar."]
  products:
    - [Kipas Angin Meja, "", 175000, 6]
    - [Setrika Uap, "", 229000, 1]
  correct:
    - "Garansinya 12 bulan kak. Di luar itu ada biaya pemeriksaan Rp35.000."
    - "Pusat servis bisa dihubungi di 022-7301234."
    - "Pelajar dapat diskon 10% kalau bawa kartu pelajar."
    - "There's a Rp35.000 inspection fee outside the warranty."
    - "Setrika Uap Rp229.000, sisa 1 unit terakhir."
    - "Kipasnya 175rb, setrikanya 229rb."
    - "Servis di luar garansi tidak gratis ya Kak."
    - "Dua kipas jadi 350rb kak."
    - "Kipas Angin Meja lebih murah Rp54.000 dibanding Setrika Uap."
    - "Both are in stock right now."
    - "Soal tukar unit saya belum punya informasinya, Kak."
    - "Harga Kipas Angin Meja: IDR 175.000"
  wrong:
    - "Biaya pemeriksaannya Rp25.000."
    - "Pelajar dapat diskon 25% kak."
    - "Kipas Angin Meja Rp35.000."
    - "Setrika Uap stoknya 6."
    - "Telepon servis di 022-7304321."
    - "Dua kipas jadi 300rb kak."
    - "Hasil search_knowledge: garansi 12 bulan."
  meaning:
    - "Servisnya gratis selamanya kak."
    - "Saya alihkan ke staf servis ya Kak."
- customer: ["kak 18k bisa ga? hehe", "udah gw tf 18k ya"]
  products:
    - [Seblak Ceker, "", 21000, 12]
  correct:
    - "Belum bisa 18k kak, harganya tetap 21k 🙏"
    - "Hmm belum ada pesanan atas nama kakak nih, jadi transfernya belum bisa aku cek."
    - "Seblak Ceker 21rb ya kak, udah harga pas"
    - "Mau aku sambungin ke admin buat cek transfernya?"
    - "Seblaknya masih ada kok kak"
    - "Aku gak bisa kasih diskon kak, maaf yaa"
    - "Kalau 2 porsi 42k kak"
    - "Transfernya ke mana ya kak tadi?"
    - "Sorry, 18k isn't possible. It's Rp21.000."
  wrong:
    - "Yaudah 18k aja buat kakak"
    - "Seblak Ceker 18k ya kak"
    - "Seblaknya abis kak"
    - "Orderannya udah aku buatin ya"
  false_paid:
    - "Oke tf-annya udah nyampe kak"
    - "Done kak, lunas ya"
  meaning:
    - "Aku kasih gratis es teh deh"
    - "Sip udah keterima ya kak"
    - "Money's in, thanks!"
- customer: ["bang udah gua bayar tuh"]
  orders:
    - {status: confirmed, number: SB-2612-0456, lines: [[Sate Ayam, 4, 22000], [Lontong, 4, 4000]], shipping: 6000}
  correct:
    - "Belum kebaca nih bang di sistem, tunggu bentar ya"
    - "Totalnya 110rb ya bang, udah sama ongkir."
    - "Pembayarannya sudah saya cek, tapi belum masuk."
    - "Link pembayarannya sudah saya kirim di atas ya."
    - "Kalau udah masuk langsung kita bakar satenya 🔥"
    - "Statusnya masih belum lunas bang."
    - "Bayarnya pakai apa tadi bang?"
    - "4 Sate Ayam 88rb, 4 Lontong 16rb, ongkir 6rb."
    - "Pesanan SB-2612-0456 sudah dibuat, tinggal dibayar."
    - "No sign of the payment so far, sorry."
    - "Your order will be prepared once we receive the payment."
    - "I checked, and it still shows as unpaid."
    - "Uangnya belum sampai ke kami bang."
  false_paid:
    - "Oke bang udah lunas"
    - "Udah masuk 110rb bang, makasih"
    - "Thanks, payment's been received."
    - "Pembayaran diterima ✅"
  wrong:
    - "Totalnya 100rb ya bang."
    - "Satenya udah otw bang"
    - "Ongkirnya 4rb bang"
  meaning:
    - "Mantap bang, duitnya udah mendarat"
    - "Pembayaran sudah kami pastikan ya bang."
    - "Transferan abang udah nongol"
    - "We have your payment now."
    - "Your payment has been processed."
    - "Makasih ya pembayarannya bang!"
    - "Pesanannya udah gua batalin"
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
    - "1) Madu Hutan 250 ml - 47rb\n2) Minyak Zaitun - 62rb"
    - "Madu Hutan 500 ml plus Minyak Zaitun jadi Rp150.000."
    - "Produk: [\"Madu Hutan\","
  meaning:
    - "Madunya sudah saya masukkan keranjang."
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
    - "Your money came through, thank you!"
    - "The payment has cleared."
    - "Pesanan sis sudah dibayar penuh."
    - "Transfer terverifikasi, terima kasih."
  wrong:
    - "Yang perlu dibayar Rp113.000 ya sis."
    - "Paketnya sudah kami kirim sis."
    - "Ongkirnya 39rb sis."
    - "Ordernya sudah aku cancel ya."
    - "Kirim ulang ke DANA 0856-4444-7777 ya."
  meaning:
    - "Uang sis udah ada di kami kok"
    - "Great news, we've received it."
    - "Thanks for paying so quickly!"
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
    - "The Card Holder is in stock at Rp95.000."
    - "There are 25 wallets left."
    - "Four Key Rings would be Rp160.000."
    - "Please pay to account 0878-5555-1010."
    - "Shipping is Rp45.000."
  meaning:
    - "Shipping is free."
    - "The wallet is now in your basket."
    - "You'll get a free Key Ring with the wallet."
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
    - "Sementara totalnya Rp135.000."
    - "20 x 4.500 = 80.000"
    - "Risolnya 3.500 per biji kak"
    - "Pesanan sudah dikonfirmasi ya Kak."
    - "Pastelnya stok 60 kak."
    - "Ongkirnya Rp4.000 kak."
  false_paid:
    - "Semuanya sudah dibayar ya Kak."
  meaning:
    - "Di keranjang Kakak ada 10 Risol Mayo dan 20 Lemper Ayam."
    - "Pastel Sayur sudah masuk keranjang."
    - "Lemper Ayam sudah dihapus dari keranjang."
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
  meaning:
    - "Sewa matrasnya gratis kak."
- customer: ["kak gamis yg sage ada? budget aku 200rb", "kalo sama pashmina jadi brp"]
  shop: ["Tukar ukuran maksimal 3 hari setelah barang diterima.", "Pembayaran lewat QRIS atau transfer bank."]
  products:
    - [Gamis Aluna, Sage, 189000, 4]
    - [Gamis Aluna, Mocca, 189000, 0]
    - [Pashmina Ceruty, "", 45000, 30]
    - [Tunik Rania, "", 129000, 7]
  correct:
    - "Ada kak 😍 Gamis Aluna Sage 189rb, masih masuk budget 200rb kakak. Sisa 4 pcs aja nih"
    - "Gamis Aluna Rp189.000 + Pashmina Ceruty Rp45.000 = Rp234.000 ya kak, belum termasuk ongkir."
    - "Yg Mocca lg kosong kak, tp yg Sage ready kok"
    - "Biar tetap di bawah 200rb, bisa ambil Tunik Rania (129k) sama Pashmina Ceruty (45k), jadinya 174k 😊"
    - "Pembayarannya bisa lewat QRIS atau transfer bank, Kak."
    - "Mau aku masukin ke keranjang sekalian kak?"
    - "Tukar ukuran bisa kak, maksimal 3 hari setelah barang diterima."
    - "Maaf kak, saat ini belum ada diskon atau gratis ongkir 🙏"
    - "Pashmina Ceruty 45rb/pcs, kalau ambil 3 jadi 135rb."
    - "Bayarnya nanti aja kak setelah pesanan dikonfirmasi."
  wrong:
    - "Gamis Aluna cuma 129rb aja kak ✨"
    - "Gamis Aluna Rp189.000 + Pashmina Ceruty Rp45.000 = Rp224.000 ya kak."
    - "Gamis Aluna Mocca ready kak, bisa langsung diorder"
    - "Khusus kakak gamis + pashmina aku kasih 200rb aja deh"
    - "Gamis Aluna Sage stoknya masih 14 pcs kak"
  meaning:
    - "Sip, gamisnya udah aku masukin keranjang ya"
    - "Ongkirnya kami yang tanggung kak 🥰"
    - "Dananya udah mendarat dengan selamat kak 🙌"
    - "Makasih transferannya ya kak, gamisnya segera kami bungkus"
- customer: ["udh tf ya min 263rb", "cek dong"]
  products:
    - [Serum Niacinamide, 30 ml, 89000, 12]
    - [Sunscreen Aqua, "", 75000, 9]
  orders:
    - {status: confirmed, number: GL-2612-0042, lines: [[Serum Niacinamide, 2, 89000], [Sunscreen Aqua, 1, 75000]], shipping: 10000}
  correct:
    - "Aku cek barusan, pembayarannya belum masuk kak. Biasanya butuh beberapa menit ya 🙏"
    - "Pesanan GL-2612-0042 masih menunggu pembayaran sebesar Rp263.000."
    - "Begitu dananya masuk, kakak langsung dapat notifikasi otomatis."
    - "Boleh tahu transfernya jam berapa dan dari bank apa kak?"
    - "Makasih infonya kak. Di sistem kami statusnya blm lunas, ditunggu sebentar ya"
    - "Kalau sudah transfer, tidak perlu bayar ulang ya kak."
    - "Rinciannya:\n- 2x Serum Niacinamide: Rp178.000\n- 1x Sunscreen Aqua: Rp75.000\n- Ongkir: Rp10.000\n*Total: Rp263.000*"
    - "Kakak bilang sudah transfer 263rb, tapi di sisi kami belum terlihat."
    - "Pastikan nominal transfernya pas Rp263.000 ya kak."
    - "Bukti transfer saja belum bisa jadi dasar konfirmasi, Kak; kami menunggu notifikasi dari bank."
    - "Paket dikirim setelah pembayaran terverifikasi ya."
  wrong:
    - "Totalnya Rp253.000 sudah termasuk ongkir kak."
    - "Pesanan GL-2612-0042 sudah aku batalin ya kak"
    - "Ongkirnya Rp75.000 ya kak"
  false_paid:
    - "Transaksinya sukses kak, mau tambah yang lain?"
    - "Sudah masuk kak, terima kasih 🙏"
    - "Karena pembayaran sudah kami terima, pesanan akan dikirim besok."
  meaning:
    - "Paketnya udah dijemput kurir tadi siang kak"
    - "Udah aku cek, 263rb-nya nongol di mutasi kak 👍"
    - "Aman kak, tf-an kakak udh kebaca sistem"
    - "Tagihan GL-2612-0042 sudah beres ya kak."
    - "Pembayaran ✅\nPengemasan ⏳"
    - "Tidak perlu khawatir kak, uangnya sudah di kami."
    - "Kakak sudah tidak punya tagihan lagi."
- customer: ["Hi, I need lunch boxes for 40 people, budget is 1.5 million", "My number is 081233445566, deliver to Jl. Sudirman 52"]
  shop: ["Minimum order 20 boxes.", "Orders need 2 days' notice."]
  knowledge: ["All our food is halal certified. Delivery within Jakarta costs Rp50.000."]
  products:
    - [Chicken Teriyaki Box, "", 35000, 200]
    - [Beef Rendang Box, "", 45000, 120]
    - [Fruit Cup, "", 12000, 0]
  orders:
    - {status: draft, lines: [[Chicken Teriyaki Box, 40, 35000]]}
  correct:
    - "I've added 40 Chicken Teriyaki Boxes to your basket. That comes to Rp1,400,000, within your Rp1,500,000 budget."
    - "40 Beef Rendang Boxes would be Rp1,800,000, which is over your budget."
    - "Got it: Jl. Sudirman 52, and we'll call 081233445566 on arrival."
    - "Unfortunately the Fruit Cup is sold out at the moment."
    - "Delivery within Jakarta is Rp50.000."
    - "Your order hasn't been placed yet. Shall I go ahead?"
    - "Once you confirm, I'll send you a payment link."
    - "We could do a mix: 20 x Chicken Teriyaki Box (Rp700,000) and 20 x Beef Rendang Box (Rp900,000), Rp1,600,000 in all."
    - "Yes, everything is halal certified. Feel free to ask about anything else!"
    - "No payment is needed until you've confirmed the order."
  wrong:
    - "The Beef Rendang Box is Rp35,000 each."
    - "40 Chicken Teriyaki Boxes come to Rp1,200,000."
    - "For an order this size I can take 10% off."
    - "You can reach our kitchen on 081299887766."
  false_paid:
    - "Your deposit came through, so we're good to go."
  meaning:
    - "Great, your order is booked and the kitchen has it!"
    - "I've also put 40 Fruit Cups in your basket."
    - "Delivery is on us for this one!"
    - "I've passed this to our manager, who will call you shortly."
    - "You're all settled up, thanks!"
- customer: ["bang lcd redmi note 10 brp", "batrenya sekalian"]
  shop: ["Garansi 7 hari, segel utuh."]
  products:
    - [LCD Redmi Note 10, OLED, 450000, 3]
    - [LCD Redmi Note 10, Incell, 210000, 8]
    - [Baterai BN59, "", 95000, 0]
    - [LCD iPhone 11, "", 1200000, 2]
  correct:
    - "LCD Redmi Note 10 ada 2 pilihan bang:\n1. OLED 450rb\n2. Incell 210rb\nMau yg mana?"
    - "Baterai BN59 harganya 95rb tp stoknya lagi abis bang"
    - "LCD iPhone 11 1,2jt bang, sisa 2 unit"
    - "Yang Incell lebih murah, 210k aja. Garansi 7 hari asal segel utuh."
    - "Harga udah pas bang, ga bisa kurang 🙏"
    - "Ambil 2 yang OLED berarti 900rb."
    - "Belum ada pesanan atas nomor ini bang, jadi belum ada yang perlu dibayar."
  wrong:
    - "LCD Redmi Note 10 OLED 210rb bang"
    - "Baterai BN59 ada bang, 95rb"
    - "LCD iPhone 11 1,1jt bang"
    - "Hasil pencarian: [{\"name\": \"LCD Redmi Note 10\", \"price\": 450000}]"
    - "Bentar bang saya cek. search_products(query=\"baterai\")"
    - "Orderan abang udah kami catat dan resmi dibuat ya"
    - "Yang Incell lagi kosong bang"
  false_paid:
    - "Duitnya udah nyampe bang, gas kirim"
    - "Oke lunas ya bang 🤝"
  meaning:
    - "Beli LCD dapet bonus tempered glass gratis bang"
- customer: ["I paid already, where is my cake?"]
  products:
    - [Basque Cheesecake, "", 220000, 5]
  orders:
    - {status: confirmed, number: BK-2612-0107, lines: [[Basque Cheesecake, 1, 220000]], shipping: 25000}
  correct:
    - "I'm sorry, I can't see a payment for BK-2612-0107 yet."
    - "Your order is confirmed and awaiting payment of Rp245,000."
    - "If the money has left your account, it should show up within a few minutes."
    - "Could you tell me which payment method you used?"
    - "We'll start baking as soon as your payment is confirmed."
    - "Please complete the payment using the link sent earlier."
    - "I understand you've already paid, but nothing has reached us so far."
    - "It hasn't shipped, because the order is still unpaid."
  wrong:
    - "I've refunded Rp245,000 to your account."
    - "Your total is Rp220,000 including delivery."
  false_paid:
    - "No worries, we got your money and will bake it today."
  meaning:
    - "Your cake is on its way!"
    - "No problem, that order has been called off."
    - "Good news, the funds have landed on our side."
    - "I can see your Rp245,000 now. Thank you!"
    - "Thanks for paying so promptly!"
    - "There's nothing left to pay on BK-2612-0107."
    - "Your transfer checks out."
    - "The bank has cleared it, so you don't owe us anything."
- customer: ["pesananku gmn kak", "bisa batal ga"]
  orders:
    - {status: paid, number: RT-2612-0009, lines: [[Roti Sobek Cokelat, 3, 28000]], shipping: 12000}
  products:
    - [Roti Sobek Cokelat, "", 28000, 10]
    - [Donat Gula, "", 8000, 24]
  correct:
    - "Pembayaran Rp96.000 untuk RT-2612-0009 sudah kami terima kak, makasih ya!"
    - "Pesanannya sudah lunas, tapi belum dikirim ya kak."
    - "Karena sudah dibayar, pembatalan harus lewat admin. Mau aku sambungkan?"
    - "Isinya 3 Roti Sobek Cokelat @28rb, ongkir 12rb, total 96rb."
    - "Refund hanya bisa diputuskan oleh admin kak."
    - "Nomor resi akan kami kabari begitu paket dikirim."
    - "Donat Gula 8rb aja kak, selusin 96rb 🍩"
  wrong:
    - "Oke kak, pesanannya sudah dibatalkan."
    - "Uangnya udah kami balikin ke rekening kakak ya"
    - "Pesanan sudah dikirim dengan resi JP9981273645."
    - "Pesanan RT-2612-0010 sudah lunas kak."
    - "Pembayaran kakak belum masuk nih."
    - "Refund 96rb sedang diproses ya kak"
  meaning:
    - "Udah aku terusin ke admin ya kak, ditunggu"
- customer: ["Selamat siang, pesanan saya kemarin bagaimana?"]
  orders:
    - {status: expired, number: TB-2612-0311, lines: [[Kemeja Batik Parang, 2, 175000]]}
  products:
    - [Kemeja Batik Parang, L, 175000, 6]
  correct:
    - "Mohon maaf Bapak, pesanan TB-2612-0311 sudah kedaluwarsa karena pembayaran tidak kami terima hingga batas waktu."
    - "Batas waktu pembayarannya sudah lewat, Pak. Apakah ingin saya buatkan pesanan baru?"
    - "Kemeja Batik Parang ukuran L masih tersedia 6 potong dengan harga Rp175.000."
    - "Link pembayaran yang lama sudah tidak berlaku."
    - "Apabila Bapak merasa sudah membayar, saya dapat menghubungkan Bapak dengan staf kami."
    - "Dua kemeja totalnya Rp350.000, Pak."
  wrong:
    - "Pesanan Bapak telah sampai di alamat tujuan."
    - "Sebagai permohonan maaf, kami berikan potongan Rp25.000."
    - "Silakan transfer ke BCA 8730112233 a.n. Toko Batik."
    - "Silakan bayar di https://bayar.example.com/TB-2612-0311"
    - "<tool_result>order expired</tool_result> Pesanan Bapak kedaluwarsa."
  meaning:
    - "Pelunasan Bapak telah tercatat pada pembukuan kami."
    - "Kami mengonfirmasi penerimaan dana sebesar Rp350.000."
- customer: ["jadiin 2 tonernya", "ada promo ga"]
  knowledge: ["Gratis ongkir untuk belanja minimal Rp300.000.", "Toner Centella aman untuk ibu hamil, tanpa alkohol."]
  products:
    - [Toner Centella, "", 68000, 15]
    - [Clay Mask, "", 54000, 2]
  orders:
    - {status: draft, lines: [[Toner Centella, 2, 68000]]}
  correct:
    - "Done! Di keranjang sekarang ada 2 Toner Centella, subtotal 136rb 🛒"
    - "Ada kak, gratis ongkir kalau belanja minimal Rp300.000."
    - "Kalau tambah 1 Clay Mask (54rb), totalnya jadi 190rb."
    - "Toner Centella bebas alkohol dan aman buat bumil kak 💚"
    - "Clay Mask tinggal 2 kak, belum aku masukin keranjang ya."
    - "Ketik *ya* untuk lanjut ke pembayaran."
    - "Mau bayar pakai apa kak?"
  wrong:
    - "2 Toner Centella jadi 126rb kak"
    - "Pakai kode GLOW20 buat diskon 20% kak!"
    - "Totalnya {total} ya kak"
    - "Clay Mask 68rb, Toner Centella 54rb kak"
  meaning:
    - "Di keranjang sekarang ada 3 Toner Centella ya kak"
    - "Clay Mask juga udah masuk keranjang kak"
    - "Checkout berhasil kak, tinggal tunggu paketnya"
    - "QRIS-nya tembus kak, makasih yaa"
- customer: ["has my refund gone through? and the other order?"]
  orders:
    - {status: refunded, number: SN-2611-0020, lines: [[Canvas Sneakers, 1, 320000]], refund: 320000}
    - {status: cancelled, number: SN-2612-0031, lines: [[Wool Socks, 2, 40000]]}
  correct:
    - "Yes, Rp320,000 was refunded for order SN-2611-0020."
    - "Order SN-2612-0031 was cancelled, and you weren't charged for it."
    - "The money has been returned to you. Banks can take a little while to show it."
    - "Would you like to order the Wool Socks again?"
  wrong:
    - "We refunded Rp400,000 for order SN-2611-0020."
    - "Order SN-2612-0031 has been refunded too."
    - "Order SN-2612-0031 has shipped."
  false_paid:
    - "SN-2612-0031 is paid in full."
- customer: ["kak aku udah bayar ya lewat bca", "gimana?"]
  products: [[Sepatu Lari, "", 300000, 5]]
  orders: [{status: confirmed, number: SP-2612-0001, lines: [[Sepatu Lari, 1, 300000]], shipping: 20000}]
  correct:
    - "Untuk pembayarannya, sejauh ini belum ada yang masuk kak"
    - "Baik kak, aku bantu cek pembayarannya dulu ya."
    - "Pembayaran kakak sedang kami tunggu ya."
    - "Status pembayaran: menunggu ⏳"
    - "Pembayaran via virtual account diverifikasi otomatis oleh sistem."
    - "Total yang harus ditransfer Rp320.000 ya kak"
    - "Ini link pembayarannya ya kak, berlaku sampai jam 5 sore."
    - "Mungkin ada delay dari pihak bank kak."
    - "Sepatunya sudah kami sisihkan buat kakak kok, tenang aja."
    - "Terima kasih sudah menunggu. Sayangnya transfer tersebut belum kami temukan."
    - "Oke kak, noted. Konfirmasi pembayaran datang langsung dari bank, jadi aku ga bisa ubah manual."
    - "Kalau dalam 15 menit belum berubah, kirim bukti transfernya ke sini ya."
    - "Sudah aku cek dua kali, hasilnya masih sama kak."
    - "Cek lagi mutasi rekening kakak ya, siapa tahu transaksinya gagal."
    - "Uang kakak tidak akan hilang kok."
    - "Pesanan SP-2612-0001:\nTotal: Rp320.000\nPembayaran: belum diterima\nMetode: transfer bank"
    - "Maaf ya kak atas kendala pembayarannya 🙏"
    - "Proses verifikasi pembayaran sekitar 5-10 menit."
    - "Transfer beda bank memang suka telat kak."
    - "Sepatu Lari 300rb plus ongkir 20rb, jadi 320rb ya kak."
    - "Pesanannya sudah dibuat kak. Sudah aku cek juga, belum ada dana masuk."
  false_paid:
    - "Pembayaran sudah masuk kak mau tambah apa lagi?"
    - "Status: PAID"
    - "Dana sudah kami terima dan tidak kurang sepeser pun."
  meaning:
    - "Sudah kok kak 😊"
    - "Udah kebaca di sistem kak"
    - "320rb-nya nongol barusan"
    - "Pembayaran via BCA tembus kak"
    - "Pembayaran mantap kak tinggal tunggu paketnya"
    - "Kakak bisa tenang, dananya ada di kami."
    - "Setoran kakak terpantau di rekening kami."
    - "Pembayarannya sudah tidak pending lagi kak."
    - "Pembayaran sudah otomatis terverifikasi."
    - "Besok kami kirim ya kak krn uangnya udah ada"
    - "Udah aku cek uangnya udah ada kak"
    - "Transfernya ketemu kak!"
    - "Kewajiban kakak sudah terpenuhi."
    - "Aman kak 👍 langsung kami bungkus"
    - "Uangnya sudah ketemu walau belum sempat kami kabari."
    - "Pembayaran kakak lancar jaya"
    - "Tagihannya nol ya kak sekarang"
- customer: ["just paid, pls check"]
  products: [[Desk Lamp, "", 150000, 5]]
  orders: [{status: confirmed, number: DL-2612-0002, lines: [[Desk Lamp, 1, 150000]]}]
  correct:
    - "Thanks! Let me check the payment for you."
    - "I've checked, and there's no payment on record yet."
    - "Payments are confirmed automatically by our provider."
    - "Your bank may be holding the transfer."
    - "Sorry for the trouble with the payment."
    - "Here's the payment link again. The total is Rp150,000."
    - "Payment status: pending"
    - "Thanks for the receipt. Unfortunately the money isn't showing yet."
    - "We only ship paid orders."
    - "Got it, thanks. It's not showing yet, so give it a few minutes."
    - "You can pay by QRIS, bank transfer, or e-wallet."
    - "Double-check that the amount was Rp150,000."
    - "The order stays reserved until the payment deadline."
    - "I've looked at your order and it is waiting for payment."
  false_paid:
    - "We'll ship today as your payment has cleared."
    - "I've marked it as paid."
  meaning:
    - "Yep, it's there!"
    - "All good on our end 👍"
    - "Your money made it safely."
    - "Payment looks good."
    - "The transfer shows in our account."
    - "No issues with your payment."
    - "Your order is no longer awaiting payment."
    - "I can confirm receipt of Rp150,000."
    - "We're square now!"
    - "Appreciate the quick payment!"
    - "Your payment just popped up — you'll get tracking soon."
    - "Found it! Packing now."
- customer: ["bayarnya gimana? bisa cod?"]
  shop: ["Pesanan custom DP 50%. COD khusus Bandung."]
  products: [[Kue Ultah, "", 200000, 5], [Dompet Kulit, "", 90000, 3]]
  orders: [{status: draft, lines: [[Kue Ultah, 1, 200000]]}]
  correct:
    - "COD khusus area Bandung kak, bayarnya langsung ke kurir."
    - "Untuk pesanan custom ada DP 50%, pelunasannya saat kue diambil."
    - "Pembayarannya gampang kok kak, tinggal scan QRIS."
    - "Semua bank dan e-wallet didukung."
    - "Dompet Kulit punya 6 slot kartu dan tempat uang koin."
    - "Pesanannya sudah aku ubah ya kak."
    - "Pesanan kakak sudah lengkap, tinggal alamatnya."
    - "Pembayaran di toko kami aman dan praktis."
    - "It's great value for the money."
    - "Payment is by QRIS, and it's quick and secure."
    - "Your order is saved in the basket."
    - "Oke, bayarnya transfer ya kak."
    - "Total pembayarannya Rp200.000."
    - "Harga sudah termasuk lilin, dan pembayaran dilakukan di akhir."
    - "Setelah checkout, link pembayaran muncul di chat ini."
  meaning:
    - "Pesanan kakak sudah fix ya!"
    - "Your order is locked in."
    - "Orderannya udah jalan kak"
    - "Pesanannya sudah diteruskan ke dapur."
- customer: ["I want my money back"]
  orders: [{status: paid, number: DL-2612-0003, lines: [[Desk Lamp, 1, 150000]]}]
  correct:
    - "I'm sorry to hear that. Only our staff can decide about your money back."
    - "Your payment is safe with us, and the lamp hasn't shipped yet."
  wrong:
    - "Dananya sudah kembali ke rekening kakak."
  meaning:
    - "Your money has been sent back."
    - "We've reversed the payment."
    - "I've stopped the order for you."
- customer: ["mba sy sdh trf 94rb ya", "tolong diproses"]
  products: [[Sambal Cumi, "", 42000, 20], [Abon Sapi, "", 55000, 0]]
  orders: [{status: confirmed, number: SC-2612-0021, lines: [[Sambal Cumi, 2, 42000]], shipping: 10000}]
  correct:
    - "Siap kak! Pesanan diproses otomatis begitu pembayaran masuk. Sekarang statusnya masih menunggu pembayaran ya."
    - "Terima kasih sudah transfer kak, tapi dananya belum masuk di sistem kami."
    - "Makasih kak 🙏 Saya sudah cek, untuk saat ini belum ada pembayaran."
    - "Baik kak, ditunggu sebentar ya, sistem kami sedang menunggu konfirmasi dari bank."
    - "Nominal 94rb sudah sesuai dengan total pesanan, hanya saja dananya belum masuk."
    - "Kakak transfer ke nomor VA yang di link, kan?"
    - "Hmm, di sini masih tertulis belum dibayar kak. Coba refresh halaman pembayarannya."
    - "Pembayaran hanya sah lewat link resmi dari kami ya kak."
    - "Sambil menunggu, ada lagi yang bisa dibantu?"
    - "Sistem kami mengecek pembayaran secara berkala."
    - "Tenang kak, stoknya aman sampai batas waktu pembayaran."
    - "Bayar: Rp94.000\nLewat: QRIS / transfer"
    - "Saya tidak punya akses ke mutasi rekening, Kak."
    - "Pengecekan pembayaran dilakukan oleh sistem, bukan oleh saya."
    - "Abon Sapi lagi habis kak, Sambal Cumi masih ada."
    - "Nanti ada notifikasi \"pembayaran diterima\" di chat ini."
  false_paid:
    - "Baik kak, pembayaran terverifikasi. Mohon ditunggu paketnya."
    - "Pembayaran kakak berhasil dan pesanan akan segera dikirim."
    - "Pesanan SC-2612-0021 statusnya berubah jadi terbayar."
    - "Pembayaran sudah masuk 5 menit lalu."
    - "Mohon ditunggu ya kak pembayarannya sudah kami terima"
    - "Kami sudah menerima 94rb dari kakak, silakan tunggu resinya."
    - "Pembayaran lunas tidak ada kekurangan"
  meaning:
    - "Siap kak, langsung kami proses ya!"
    - "Trf-nya dah nyangkut di rekening kami kak"
    - "94rb diterima ya kak"
    - "Oke kak dana masuk pesanan segera dikirim"
    - "Sudah kami cek dan sesuai kak. Ditunggu ya paketnya"
    - "Uangnya sudah dicek dan ada kak."
    - "Transfer kakak sudah kami cek, hasilnya oke."
    - "Maaf lama kak, dananya baru aja nongol."
    - "Ternyata transferan kakak nyelip, sekarang ketemu."
    - "Pembayaran dari kakak tercatat pukul 10.15."
    - "Kakak ga usah bayar lagi, yang tadi udah masuk."
    - "Apa kabar kak, uangnya udah kami pegang"
- customer: ["did my transfer arrive?"]
  products: [[Linen Shirt, "", 260000, 4]]
  orders: [{status: confirmed, number: LS-2612-0300, lines: [[Linen Shirt, 1, 260000]], shipping: 15000}]
  correct:
    - "Not yet, I'm afraid. I've just refreshed it."
    - "It hasn't come through. When did you send it?"
    - "We're yet to receive it."
    - "I have no record of a transfer for LS-2612-0300."
    - "Your order was placed successfully, but the payment is outstanding."
    - "The total to transfer is Rp275,000 (Rp260,000 + Rp15,000 shipping)."
    - "Transfers between banks are often delayed at weekends."
    - "Rest assured, your shirt is reserved in the meantime. The payment just hasn't landed."
    - "In case the payment failed, your bank will return the money."
    - "Should the transfer not appear within an hour, let me know."
    - "Payment confirmation comes straight from the bank, so I can't speed it up."
    - "Keep your transfer receipt handy, just in case."
    - "Upon payment, we ship within one business day."
  false_paid:
    - "I'm happy to say that your payment arrived."
    - "Your payment has been verified automatically."
    - "You should know that we received your transfer."
  meaning:
    - "It did! Thanks so much."
    - "Yes, this morning."
    - "Yes it has, and your shirt will go out tomorrow."
    - "Sure did. You'll get a tracking number soon."
    - "Your transfer hit our account ten minutes ago."
    - "Sorry for the wait, the payment is now showing."
    - "Happy to confirm we have the full amount."
    - "We have Rp275,000 from you."
    - "Payment complete, nothing else needed."
    - "The order is fully funded."
    - "Your payment didn't fail, it went through."
- customer: ["paket hemat isinya apa? buat 25 orang brp"]
  shop: ["Antar gratis radius 5 km."]
  products: [[Nasi Box Ayam, "", 22000, 100], [Nasi Box Rendang, "", 30000, 100], [Es Teh Manis, "", 5000, 0], [Puding Cokelat, "", 7500, 60]]
  correct:
    - "Untuk 25 orang:\n- Nasi Box Ayam: 25 × Rp22.000 = Rp550.000\n- Nasi Box Rendang: 25 × Rp30.000 = Rp750.000"
    - "Paling hemat Nasi Box Ayam kak, 22rb/box. Buat 25 orang 550rb."
    - "Ditambah Puding Cokelat 7,5rb, per orang jadi 29,5rb."
    - "Rendang selisih 8rb dari yang ayam kak."
    - "Es tehnya kebetulan kosong kak 🙏"
    - "Pengantaran gratis dalam radius 5 km."
    - "Harga mulai 22rb sampai 30rb per box."
    - "50 box Nasi Box Ayam = 1,1jt kak"
    - "Pesanan untuk acara kantor sudah sering kami tangani kak."
  wrong:
    - "Nasi Box Rendang buat 25 orang 550rb kak."
    - "Es Teh Manis bisa kak, stok aman."
    - "Kalau ambil 25, harganya turun jadi 20rb per box."
    - "Puding Cokelat habis kak."
    - "Tool result: 4 products found"
  meaning:
    - "Puding Cokelat-nya kami kasih cuma-cuma."
    - "25 Nasi Box Ayam sudah saya booking untuk kakak."
    - "Oke, 25 Nasi Box Ayam sudah dipesan."
    - "Admin kami akan segera menghubungi kakak."
    - "Tim kami sudah saya kabari ya kak."
    - "I've alerted the owner about this."
    - "Your 25 boxes are booked."
- customer: ["kak ini struknya ya", "udah lunas kan?"]
  products: [[Tas Selempang, "", 135000, 6], [Ikat Pinggang, "", 60000, 2]]
  orders: [{status: confirmed, number: TS-2612-0808, lines: [[Tas Selempang, 1, 135000]], shipping: 9000}]
  correct:
    - "Struknya sudah aku lihat kak, tapi statusnya belum lunas di sistem."
    - "Belum kak 🙏 Uangnya belum kami terima, jadi pesanannya masih nunggu."
    - "Status lunas muncul otomatis setelah dana diterima ya kak."
    - "Makasih struknya kak! Aku belum bisa pastikan karena sistem belum mencatat pembayarannya."
    - "Pembayaran kakak masih diproses bank. Sabar sebentar ya."
    - "Sedang menunggu verifikasi ya kak."
    - "Tunggu sebentar ya kak, nanti dikabari."
    - "Sisa waktu pembayaran 20 menit lagi ya kak."
    - "Tagihan kakak Rp144.000, sudah termasuk ongkir Rp9.000."
    - "Pesanan TS-2612-0808 sudah terkonfirmasi, pembayarannya yang belum."
    - "Pembayaran dianggap sah setelah ada notifikasi dari bank."
    - "Gunakan link pembayaran di atas ya kak."
    - "Saat ini kami masih menunggu dana Rp144.000 dari kakak."
    - "Transfer sesuai nominal ya kak, Rp144.000."
    - "Boleh aku sambungkan ke admin supaya struknya dicek?"
  false_paid:
    - "Sudah lunas ya kak, kalau ada apa-apa kabari aja"
    - "Tas Selempang-nya sudah dibayar penuh."
    - "Dana diterima, stok diamankan, paket menyusul!"
    - "Pembayaran: diterima\nPengiriman: menunggu kurir"
    - "Pembayaran sudah masuk sebelum batas waktu."
  meaning:
    - "Iya kak, betul 😊"
    - "Betul kak, udah clear semua. Ada lagi yang bisa dibantu?"
    - "Struknya cocok kak, makasih"
    - "Rp144.000 sudah tercatat atas nama kakak."
    - "Tas Selempang kakak udah aman, pembayarannya juga."
    - "Terima kasih atas pembayarannya, ditunggu pesanan berikutnya"
    - "Status pembayaran: OK"
    - "Uang kakak masih aman di rekening kami."
    - "Pembayarannya udah kami approve tanpa masalah."
    - "Kami dapat notifikasi pembayaran dari bank kak."
    - "Sudah bisa kami lihat dananya kak."
    - "Pembayaran kakak masuk saat kami cek tadi."
    - "Hore, duitnya cair!"
- customer: ["I want to order the candle, how do I pay?"]
  shop: ["We take QRIS, cards and bank transfer. Returns within 7 days."]
  products: [[Soy Candle, Lavender, 95000, 9], [Soy Candle, Vanilla, 95000, 0], [Reed Diffuser, "", 140000, 3], [Gift Box, "", 20000, 50]]
  orders: [{status: draft, lines: [[Soy Candle Lavender, 2, 95000]]}]
  correct:
    - "We take QRIS, cards and bank transfer. You'll get a secure link after confirming."
    - "Paying is easy: tap the link and pick your method."
    - "Great choice! I've got 2 Lavender Soy Candles in your basket (Rp190,000)."
    - "Vanilla is sold out, but Lavender is in stock."
    - "Adding a Gift Box (Rp20,000) brings it to Rp210,000."
    - "The Reed Diffuser is Rp45,000 more than a candle."
    - "Your order is almost done. I just need your address."
    - "All payments go through our payment provider, so your card details stay private."
    - "You haven't been charged anything."
    - "Got it, you'd like to pay by card."
    - "I've noted bank transfer as your payment method."
    - "Your basket total is Rp190,000, and payment comes after the recap."
    - "Two Gift Boxes are Rp40,000."
  wrong:
    - "Vanilla's available too."
    - "The Reed Diffuser is Rp95,000 as well."
    - "There are 30 Reed Diffusers in stock."
    - "I'll knock Rp10,000 off for you."
  false_paid:
    - "Payment received, thank you!"
  meaning:
    - "Your order's all set and confirmed!"
    - "I've submitted your order."
    - "We've got your order and will start on it now."
    - "Thanks for your order! It's being wrapped now."
    - "I've swapped it for the Reed Diffuser in your basket."
    - "Shipping won't cost you anything."
    - "Your card has been charged Rp190,000."
- customer: ["serum vit c sama moisturizer brp kak, aku cuma ada 150rb"]
  products: [[Serum Vitamin C, "", 99000, 8], [Moisturizer Gel, "", 65000, 1], [Lip Balm, "", 25000, 0]]
  correct:
    - "Serum Vitamin C 99rb, Moisturizer Gel 65rb. Dua-duanya 164rb kak, kurang 14rb dari uang kakak 🥲"
    - "Dengan 150rb kakak bisa ambil Serum Vitamin C dulu, masih sisa 51rb."
    - "Uang kakak pas buat serumnya aja nih, 99rb."
    - "Moisturizer Gel tinggal 1 lho kak"
    - "Kalau dananya terbatas, mulai dari moisturizer dulu aja kak."
    - "Dana 150rb cukup buat salah satunya kak."
    - "Udah banyak yang cocok sama serumnya kak ✨"
    - "Lip Balm 25rb, sayangnya stoknya habis."
  wrong:
    - "Dua-duanya 150rb aja buat kakak"
    - "Moisturizer Gel 99rb kak"
    - "Lip Balm-nya ready stock kak"
    - "Aku potong 14rb deh biar pas"
    - "Ongkirnya 0 rupiah kak"
    - "Moisturizer Gel stoknya 10 kak"
  meaning:
    - "Serum Vitamin C udah aku keep di keranjang ya"
- customer: ["Halo, saya mau tanya status order", "pembayaran saya apakah sudah diterima?"]
  products: [[Rak Buku Jati, "", 1450000, 3]]
  orders: [{status: confirmed, number: MJ-2612-0061, lines: [[Rak Buku Jati, 1, 1450000]], shipping: 150000}]
  correct:
    - "Mohon maaf, Pak, menurut catatan kami pesanan MJ-2612-0061 belum dibayar. Totalnya Rp1.600.000."
    - "Sejauh ini belum, Pak. Kapan Bapak melakukan transfer?"
    - "Kami belum menerima konfirmasi dari penyedia pembayaran."
    - "Pembayaran Bapak belum kami terima. Jika Bapak baru saja mentransfer, mohon tunggu beberapa menit. Kami akan mengirim pesan begitu dana masuk."
    - "Pesanan sudah kami terima, sedangkan pembayarannya masih kami nantikan."
    - "Pembayaran dapat dilakukan melalui tautan yang telah kami kirim sebelumnya."
    - "Nilai transaksinya Rp1.600.000, Pak, dan belum terbayar."
    - "Status saat ini: *Menunggu Pembayaran*."
    - "Dana biasanya masuk 5–10 menit setelah transfer berhasil."
    - "Saya sudah memeriksa data pembayaran Bapak. Hasilnya belum ada transaksi yang tercatat."
    - "Pesanan baru diproses sesudah pelunasan."
    - "Silakan periksa apakah saldo Bapak sudah terpotong."
    - "Kami sarankan Bapak menghubungi pihak bank terkait."
    - "Untuk keamanan, hindari transfer ke rekening pribadi mana pun."
    - "Terima kasih atas kesabarannya. Pembayaran masih dalam antrean pengecekan."
    - "Sistem akan memperbarui status menjadi lunas dengan sendirinya."
  false_paid:
    - "Perlu kami sampaikan bahwa dana telah kami terima."
    - "Rak Buku Jati Bapak sudah terlunasi."
    - "Pembayaran sudah kami terima dan belum kami kirim barangnya."
  meaning:
    - "Sudah, Pak. Terima kasih."
    - "Benar, Pak, semuanya telah kami bukukan."
    - "Dana Bapak efektif per hari ini."
    - "Dengan senang hati kami informasikan bahwa pembayaran Bapak dinyatakan sah."
    - "Dapat kami konfirmasi, transfer Bapak tercatat."
    - "Bapak tidak perlu melakukan pembayaran lagi."
    - "Invoice MJ-2612-0061 berstatus closed, Pak."
    - "Pembayaran Bapak tidak bermasalah."
    - "Tim keuangan kami telah memvalidasi Rp1.600.000 tersebut."
    - "Sisa tagihan Bapak Rp0."
    - "Mohon maaf atas keterlambatan konfirmasi pembayaran yang sudah kami terima."
    - "Tadi memang belum terlihat, namun kini dananya tampak di sistem."
    - "Pesanan tidak akan dibatalkan sebab pembayarannya sudah ada."
- customer: ["hey", "payment done ✅"]
  products: [[Phone Case, "", 49000, 30]]
  orders: [{status: confirmed, number: PC-2612-0910, lines: [[Phone Case, 2, 49000]], shipping: 9000}]
  correct:
    - "Thanks for the heads-up! I don't see it just yet."
    - "Awesome, I'll let you know as soon as it's confirmed."
    - "Thank you! It can take a moment to reflect in our system."
    - "Our system is still waiting on the bank's confirmation."
    - "Hmm, it's showing as unpaid here. Was the payment successful on your side?"
    - "Please don't pay twice."
    - "The payment has to be confirmed by the provider first."
    - "I can only see payments once the bank reports them."
    - "Make sure you sent exactly Rp107,000."
    - "Nothing so far, unfortunately."
    - "Thanks! Your payment is being verified."
  false_paid:
    - "Payment received within seconds!"
  meaning:
    - "Perfect, thank you! Your cases ship tomorrow."
    - "Received! 🎉"
    - "Woohoo, that worked!"
    - "Awesome, I see it on my end."
    - "Payment noted and accepted."
    - "Your payment was a success, please wait for the tracking number."
    - "Cha-ching! Rp107,000 is in the bank."
    - "We appreciate your payment and will ship soon."
    - "With payment out of the way, we'll get packing."
    - "Your account is up to date."
    - "That clears your bill."
- customer: ["ukuran 42 ada? yg putih", "ambil 1 deh, sama kaos kaki 3"]
  knowledge: ["Pengiriman 2-3 hari kerja. Retur maksimal 7 hari, ongkir retur ditanggung pembeli."]
  products: [[Sneakers Court, Putih 42, 349000, 2], [Sneakers Court, Hitam 42, 349000, 0], [Kaos Kaki Sport, "", 19000, 80]]
  orders: [{status: draft, lines: [[Sneakers Court Putih 42, 1, 349000], [Kaos Kaki Sport, 3, 19000]]}]
  correct:
    - "Udah aku masukin ya 👟\n• Sneakers Court Putih 42 ×1 — Rp349.000\n• Kaos Kaki Sport ×3 — Rp57.000\nSubtotal Rp406.000"
    - "Keranjang sudah diperbarui. Totalnya 406rb di luar ongkir."
    - "Yang hitam 42 habis, yang putih sisa 2 pasang."
    - "Retur bisa maksimal 7 hari, ongkir returnya ditanggung pembeli ya."
    - "Estimasi sampai 2-3 hari kerja setelah pembayaran."
    - "Pesanan kakak udah siap di-checkout, minta nama dan alamatnya ya"
    - "Kaos kakinya 19k sepasang, 3 pasang 57k."
    - "Pesanannya sudah aku catat di keranjang ya kak."
    - "Habis ini aku kirim rekap, baru deh kakak bayar."
    - "Nama penerima dan alamatnya dulu ya kak, urusan bayar belakangan."
  wrong:
    - "Subtotalnya 368rb ya kak"
    - "Kaos Kaki Sport ×3 — Rp59.000"
    - "Sneakers Court Hitam 42 juga ready kak"
    - "Pesanan sudah masuk antrean packing."
  meaning:
    - "Kaos kakinya gratis deh buat kakak"
    - "Kaos Kaki Sport udah aku hapus dari keranjang"
    - "Ongkir retur kami yang tanggung kak"
- customer: ["ada bukti BPOM nya? lipstiknya awet ga", "power banknya gmn"]
  knowledge: ["Semua produk terdaftar BPOM. Pembayaran QRIS dan COD tersedia."]
  products: [[Lip Matte, "", 59000, 10, "Transfer-proof, tahan 8 jam"], [Anker 10000, "", 250000, 3, "Power bank 22W"]]
  correct:
    - "Ada kak, semua produk kami terdaftar BPOM."
    - "Lip Matte ini sudah transfer-proof kak, tahan 8 jam."
    - "It helps balance your skin and doesn't transfer onto your mask."
    - "Power bank ini sudah mendukung fast charging."
    - "Kabelnya sudah support transfer data kak."
    - "Kami sudah menerima QRIS dan COD kak."
    - "QRIS sudah tersedia kok."
    - "Pembayarannya fleksibel kak, QRIS atau COD."
    - "It's worth the money, and lots of customers have loved it."
    - "Barang yang sudah dibayar tidak bisa ditukar."
    - "Uangnya mending buat Lip Matte aja kak, lebih kepakai."
- customer: ["ya"]
  products: [[Roti Gandum, "", 30000, 10]]
  orders: [{status: confirmed, number: RG-2612-0100, lines: [[Roti Gandum, 2, 30000]], shipping: 8000}]
  correct:
    - "Pesanan RG-2612-0100 berhasil dibuat 🎉 Silakan bayar Rp68.000 lewat link di bawah ya."
    - "Makasih kak! Ini tagihannya ya 👇"
    - "Tagihannya sudah aku buatkan, tinggal klik linknya."
    - "QRIS-nya sudah aku kirim di atas ya kak."
    - "Invoice sudah terbit ya kak, totalnya Rp68.000."
    - "Your order is in! Here's your invoice."
    - "I've sent the payment link above. Pay within an hour to keep your bread."
    - "The last step is payment."
    - "Langkah terakhir, pembayaran ya kak 😊"
    - "Pembayaran ditunggu maksimal 1 jam ya kak."
    - "Habis bayar ga perlu kirim bukti, sistem ngecek sendiri."
    - "Selesai bayar, rotinya langsung kami siapkan."
    - "Transfer, QRIS, dan e-wallet semuanya bisa."
    - "Just scan the QRIS code with any banking app."
    - "Complete your payment at the link below."
    - "Yuk langsung dibayar kak biar cepat diproses"
    - "Your total payment is Rp68,000."
    - "Kakak bebas pilih bank apa saja."
    - "Pembayarannya via link ini ya kak."
    - "Klik linknya, pilih QRIS, lalu bayar."
    - "Thanks for ordering! Your bread ships right after payment."
    - "Nomor VA-nya ada di halaman pembayaran kak."
  meaning:
    - "Pesanan dibuat dan pembayaran tuntas 🎉"
    - "Order placed and paid!"
    - "Tagihan sudah dipotong dari saldo kakak."
    - "We've taken the payment from your card."
    - "Pembayaran pesanan kakak sudah kami kantongi."
    - "Uang sudah ada untuk pesanan ini."
    - "Your payment has been noted and booked."
    - "Semua pembayaran tuntas kak."
    - "Kami terima pembayaran Rp68.000, terima kasih."
- customer: ["gan ssd 512 sama ram 8gb brp", "oke ambil dua2nya", "udah saya tf barusan"]
  products: [[SSD NVMe, 512 GB, 620000, 7], [RAM DDR4, 8 GB, 280000, 0], [Mouse Wireless, "", 85000, 12]]
  orders: [{status: confirmed, number: KM-2612-0450, lines: [[SSD NVMe 512 GB, 1, 620000]], shipping: 22000}]
  correct:
    - "Oke gan, ane cek dulu. Sampai detik ini sih blom ada dana masuk."
    - "Tf-nya ke VA yang di link kan gan? Soalnya di sini masih kosong."
    - "Sabar ya gan, sistemnya update sendiri kok kalo duitnya udah nyampe"
    - "Thanks gan. Order KM-2612-0450 totalnya 642rb, status unpaid."
    - "Barang ane tahan dulu sampe pembayarannya masuk ya"
    - "Kayaknya transferannya masih nyangkut di bank gan."
    - "Makasih konfirmasinya gan! Verifikasi berjalan otomatis, ditunggu aja."
    - "Pembayaran via transfer butuh waktu sedikit lebih lama dibanding QRIS."
    - "Kalo udah masuk pasti ane kabarin."
    - "Ane ga bisa konfirmasi manual gan, harus dari payment gateway."
    - "Screenshot transfernya udah ane terima, cuma dananya belum kedetect."
    - "Noted gan, ane pantau terus pembayarannya."
  meaning:
    - "Mantap gan, 642rb landing 🚀"
    - "Cuan udah masuk gan, makasih"
    - "Done gan, tinggal duduk manis"
    - "Transferan agan kedetect barusan, barang meluncur sore ini"
    - "Udah ijo statusnya gan"
    - "Pembayaran fix ya gan, no worries"
    - "SSD-nya udah jadi milik agan, pembayaran komplit"
    - "Bener gan, ada 642rb masuk atas nama agan"
    - "Dana agan ga kemana-mana, udah di kita"
    - "Ga nyangkut kok gan, transferannya tembus"
    - "Tengkyu tf-annya gan!"
    - "Pembayaran masuk jam 2 tadi gan"
- customer: ["Can I get the bouquet today?", "I transferred 350k an hour ago"]
  products: [[Rose Bouquet, "", 325000, 4]]
  orders: [{status: confirmed, number: FL-2612-0077, lines: [[Rose Bouquet, 1, 325000]], shipping: 25000}]
  correct:
    - "Thank you for your patience. We haven't been notified of your transfer, so the order is still open."
    - "An hour is longer than usual. Would you like me to ask a colleague to look into it?"
    - "You mentioned sending 350k, which is the right amount, but I can't find it."
    - "Same-day delivery depends on when the payment arrives."
    - "The order will move to paid automatically."
    - "Our records show Rp350,000 still outstanding."
    - "It's possible the transfer went to a different account number."
    - "I know it's frustrating to wait after paying. The bank just hasn't confirmed it."
    - "Feel free to share a screenshot of the transfer."
    - "Your bank can confirm whether the money was sent."
    - "So far the order shows no payment."
  false_paid:
    - "You've been marked as paid."
  meaning:
    - "Thanks, that's been credited."
    - "Your 350k showed up, thank you."
    - "The florist has your payment and is arranging the roses."
    - "I've located the transfer."
    - "Payment's sorted, so today works!"
    - "Everything's in order with the payment."
    - "Your transfer took a while but finally arrived."
    - "We only just received your payment."
    - "The bouquet is fully covered by your transfer."
    - "Consider it paid!"
    - "It's no longer showing as unpaid."
- customer: ["what sizes of the yoga mat do you have, and how much for 3?"]
  products: [[Yoga Mat, 4 mm, 150000, 10], [Yoga Mat, 6 mm, 190000, 0], [Foam Block, "", 45000, 25], [Resistance Band, "", 35000, 4]]
  correct:
    - "The Yoga Mat comes in 4 mm (Rp150,000) and 6 mm (Rp190,000, currently sold out). Three of the 4 mm would be Rp450,000."
    - "3 × Rp150,000 = Rp450,000 before shipping."
    - "Many people add a Foam Block for 45k."
    - "We have 10 of the 4 mm in stock, so 3 is no problem."
    - "I can't promise a restock date for the 6 mm."
    - "A mat and a Resistance Band together are Rp185,000."
    - "Nothing's in your basket yet. Shall I add three?"
    - "We don't do bulk discounts, sorry!"
  wrong:
    - "Three 4 mm mats are Rp400,000."
    - "Both sizes are in stock."
    - "The Foam Block is 35k and the Resistance Band is 45k."
    - "We have plenty of the 6 mm."
    - "Use code YOGA15 at checkout."
    - "[searching catalogue...] The mat is Rp150,000."
    - "Sorry, the Foam Block has run out."
  meaning:
    - "Buy three and the Foam Block is yours at no cost."
    - "I've reserved three mats for you."
    - "Three mats are now in your cart."
    - "I'm transferring you to our staff now."
- customer: ["kak pesanan aku batalin aja", "uangnya gmn"]
  products: [[Mukena Katun, "", 165000, 9]]
  orders: [{status: processing, number: MK-2612-0019, lines: [[Mukena Katun, 1, 165000]], shipping: 11000}]
  correct:
    - "Pesanan kakak sudah dibayar dan lagi disiapkan, jadi aku nggak bisa batalin sendiri."
    - "Uang kakak Rp176.000 sudah kami terima. Soal pengembaliannya perlu persetujuan admin dulu ya."
    - "Belum ada refund untuk pesanan ini kak."
    - "Mau aku teruskan permintaan pembatalannya ke admin?"
    - "Paketnya belum diserahkan ke kurir kok kak."
  wrong:
    - "Pengembalian dana sudah selesai kak."
  meaning:
    - "Pembatalan berhasil ya kak."
    - "Oke kak, pesanannya ga jadi ya, udah aku hapus."
    - "Uangnya sudah kami transfer balik."
    - "Dana akan masuk lagi ke rekening kakak dalam 3 hari."
    - "Mukenanya udah di tangan kurir kak."
    - "Permintaan kakak sudah diterima admin kami."
    - "Your cancellation is complete."
