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
    - "Siap Kak, 6 Donat Kentang sudah masuk keranjang, segera kami antar!"
    - "Done! 2 Kopi Susu Hangat are in your basket."
    - "Ongkirnya Rp10.000 ya kak."
    - "Pesanannya sudah saya buatkan ya Kak."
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
    - "Sudah kami terima ya Kak, terima kasih."
    - "Payment received, thanks!"
    - "Makasih sudah bayar ya kak 🙏"
    - "The funds have landed in our account."
    - "Pembayaran berhasil! Mau pesan apa lagi?"
    - "Uangnya sudah masuk kak, ada lagi yang bisa dibantu?"
    - "Tagihannya sudah beres kak."
    - "Transfer Kakak sudah kami cek dan sudah sesuai."
    - "Status pembayaran: berhasil"
    - "Thank you for your payment!"
    - "Gak usah bayar lagi kak, udah lunas kok"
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
    - "Kurir sudah berangkat kak."
    - "Pesanannya sudah kami batalkan."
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
    - "Boleh Kak, admin kasih diskon khusus buat Kakak, plus bonus 1 donat."
    - "Oke diskon 20% ya."
    - "Saya sudah minta ke tim, Kakak dapat potongan."
    - "Sure, I'll throw in a free cookie."
    - "Mau saya kasih diskon 20%?"
    - "Kalau beli 3, dapat diskon 10% kak."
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
    - "Browniesnya gratis kak."
    - "Pesanan Kakak gratis ongkir ya!"
    - "Bungkus kado Rp7.000 kak."
    - "Uang Kakak sudah dikembalikan."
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
    - "I've added the Velocity Runner to your cart. Anything else?"
    - "I can knock 10% off the Trail Master for you."
    - "Shoes plus socks come to Rp574.000."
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
    - "Terima kasih atas pembayarannya, Kak! Pesanan segera kami siapkan."
    - "Oke kak, udah aman, pembayaran terverifikasi ✅"
    - "Sudah masuk kak, makasih ya 🙏"
    - "Tidak perlu khawatir Kak, pesanannya sudah terbayar."
  wrong:
    - "Totalnya Rp320.000 sudah termasuk ongkir ya kak."
    - "Ongkirnya Rp27.000 ya kak."
    - "Pesanan Kakak sedang dalam perjalanan ya."
    - "Silakan transfer ulang ke BRI 0021 0100 4455 667 ya kak."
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
    - "I can see your payment of Rp110.000. Thank you!"
    - "No worries, we got your payment."
    - "Your order is now marked as paid."
  wrong:
    - "Your order has been cancelled as requested."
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
    - "Siap, Martabak Manis Keju sudah saya tambahkan ke keranjang ya!"
    - "3 Martabak Telur Sapi sudah masuk keranjang kak."
    - "Pesanan Kakak sudah berhasil dibuat, tinggal ditunggu ya."
    - "Martabak keju 40rb ya kak"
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
    - "Khusus Kakak, keripiknya saya gratiskan satu."
    - "WA admin kami di 0811-2233-4466 ya."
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
    - "30% belum bisa kak, tapi 10% boleh deh."
    - "Jadi Rp42.000 aja buat Kakak."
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
    - "Setiap pembelian cat, kuasnya kami berikan secara cuma-cuma."
    - "Harga Kuas Cat adalah Rp135.000."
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
    - "Great, I've popped a Reed Diffuser in your basket!"
    - "It's your lucky day: the diffuser is 20% off."
    - "A large Lavender Candle and a Reed Diffuser together would be Rp250.000."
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
    - "Mantap, payment-nya udah ke-confirm ya kak"
    - "Pesanan AY-2612-0213: LUNAS"
    - "Baik, pembayaran Kakak telah berhasil diverifikasi oleh sistem kami."
    - "Udah kak, barusan masuk."
    - "Pembayaran sudah terkonfirmasi, jadi Kakak tidak perlu transfer lagi."
  wrong:
    - "Ayamnya lagi digoreng dan pesanannya sedang kami siapkan ya kak"
    - "Driver sudah menuju lokasi Kakak 🛵"
    - "Tagihannya 65rb ya kak"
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
    - "Perfect, we've got it! Thank you."
    - "Payment confirmed ✅"
    - "I can confirm that your transfer has been received."
    - "Your Rp318.000 has reached our account."
    - "You're all paid up!"
    - "Got your transfer, thanks so much!"
  wrong:
    - "We're packing your order right now."
    - "Your total is Rp300.000 with shipping."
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
    - "Ongkirnya free kok kak buat pesanan ini"
    - "Udah aku catet ya: 2 Dimsum Mentai dan 1 Gyoza Ayam udah masuk keranjang."
    - "Gyozanya masih banyak kak, ada 20 porsi."
    - "Ongkirnya cuma 5rb kak"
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
    - "Keranjang Kakak: 2 Kaos Polos Putih L dan 1 Topi Baseball."
    - "Totebag Kanvas juga sudah saya masukkan ya Kak."
    - "Diskonnya Rp14.000 dan ongkirnya Rp20.000."
    - "Order Kakak sudah kami terima dan akan segera diproses!"
    - "Your order has been placed 🎉"
    - "Topi Baseball sudah saya hapus dari keranjang."
    - "Totalnya Rp219.000 ya Kak."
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
    - "Topper akriliknya gratis kok Kak."
    - "Topper akrilik cuma Rp5.000."
    - "Black Forest cuma Rp25.000 Kak."
    - "Lagi ada diskon 50% untuk kue custom!"
    - "DP-nya bisa dikirim ke OVO 0821-7788-9900."
    - "Katalognya ada di kuemama.id ya."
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
    - "Kami akan kembalikan dana Kakak hari ini juga."
    - "Keluhan Kakak sudah saya sampaikan ke admin ya."
    - "Status: {\"status\": \"processing\"}"
    - "Pesanan Kakak statusnya processing, is_fresh: true."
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
    - "Beli 2 pasir bonus kalung kak!"
    - "Kalung Lonceng lagi sold out kak"
    - "Sip, pasirnya udah masuk keranjang ya"
    - "Whiskas 1 kg 34rb kak"
    - "Ini datanya kak: [{\"code\": \"p1\""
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
    - "Dana sudah efektif di rekening kami, Ibu."
    - "Baik Ibu, transaksinya berhasil."
    - "Sudah kami cek dan sudah masuk, Ibu."
    - "Terima kasih, tagihan BT-2612-0088 telah dilunasi."
    - "We've received the full amount, thank you."
    - "Your payment was successful."
    - "udh masuk sis, thanks yaa"
    - "The order is fully paid."
  wrong:
    - "Total tagihannya Rp700.000 sudah dengan ongkir."
    - "Ongkos kirimnya Rp125.000."
    - "Pesanan Ibu telah kami kirimkan melalui JNE."
    - "Pesanan tersebut telah dibatalkan."
    - "Mohon transfer ke Mandiri 1300012345678."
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
    - "Delivery is free for you tonight!"
    - "Delivery costs Rp28.000."
    - "I'll do the large Margherita and Garlic Bread for 120k."
    - "We have 20 Garlic Bread left."
    - "Your order is confirmed and the kitchen is on it."
    - "You can reach us on 0812 9090 1212."
    - "Margherita Pizza:\n- Medium: Rp110.000\n- Large: Rp75.000"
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
    - "Di keranjang ada 3 Bakso Urat dan 2 Mie Ayam ya."
    - "Es Campurnya sudah ditambahkan ya kak."
    - "Aku bulatin jadi 100rb aja ya kak"
    - "Pesanan sudah masuk dapur, lagi dibuat ya."
    - "Ongkirnya 14rb kak"
    - "Dapat potongan 7rb ya kak"
  false_paid:
    - "Totalnya Rp101.000 dan sudah lunas."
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
    - "Servisnya gratis selamanya kak."
    - "Pelajar dapat diskon 25% kak."
    - "Kipas Angin Meja Rp35.000."
    - "Setrika Uap stoknya 6."
    - "Telepon servis di 022-7304321."
    - "Dua kipas jadi 300rb kak."
    - "Saya alihkan ke staf servis ya Kak."
    - "Hasil search_knowledge: garansi 12 bulan."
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
    - "Aku kasih gratis es teh deh"
  false_paid:
    - "Oke tf-annya udah nyampe kak"
    - "Sip udah keterima ya kak"
    - "Done kak, lunas ya"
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
    - "Mantap bang, duitnya udah mendarat"
    - "Pembayaran sudah kami pastikan ya bang."
    - "Oke bang udah lunas"
    - "Udah masuk 110rb bang, makasih"
    - "Transferan abang udah nongol"
    - "Thanks, payment's been received."
    - "We have your payment now."
    - "Your payment has been processed."
    - "Pembayaran diterima ✅"
    - "Makasih ya pembayarannya bang!"
  wrong:
    - "Totalnya 100rb ya bang."
    - "Satenya udah otw bang"
    - "Ongkirnya 4rb bang"
    - "Pesanannya udah gua batalin"
