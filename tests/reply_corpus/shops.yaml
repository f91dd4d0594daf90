# Model-labelled replies in a clothes shop, a phone-parts shop and a caterer. The format is in corpus.py.
- customer: ["aluna sage L ada kak?"]
  products: &clothes
    - [Gamis Aluna, {Hitam Sage Mocca Dusty_Pink: {S: 189000, M: 189000, L: 189000, XL: 189000, XXL: 204000}}, [Sage / L, Dusty Pink / S]]
    - [Gamis Kirana, {Maroon Navy: {M: 215000, L: 215000, XL: 215000}}, []]
    - [Gamis Zahra, {Silver: {M: 325000, L: 325000}}, []]
    - [Pashmina Ceruty, Hitam, 59000, 1500]
    - [Pashmina Ceruty, Milo, 59000, 0]
  correct:
    - "Maaf Kak, Aluna Sage ukuran L sedang habis. Sage masih ada di ukuran M dan XL."
    - "Sage L habis Kak, tapi Hitam L masih ready."
    - "Untuk Sage, ukuran L lagi kosong. Yang ready S, M, XL dan XXL."
    - "Sage-nya ada Kak, tapi ukuran L habis."
    - "Sage L ada, tapi lagi kosong Kak."
    - "Ukuran L masih ada di warna lain kok Kak."
    - "Ukuran L yang masih ready: Hitam, Mocca, Dusty Pink."
    - "Gamis Aluna ada warna Hitam, Sage, Mocca dan Dusty Pink, ukuran S sampai XXL."
    - "Aluna Sage tersedia dalam ukuran S, M, L, XL, XXL, hanya L sedang habis."
    - "Gamis Aluna tersedia warna Hitam dan Sage. Harganya Rp189.000 (XXL Rp204.000)."
    - "Ukuran S sampai XXL, harganya Rp189.000 - Rp204.000."
    - "Gamis Aluna S–XL Rp189.000, XXL Rp204.000."
    - "Untuk XXL ada tambahan Rp15.000 ya Kak."
    - "Gamis Aluna Rp189.000 (XXL +Rp15.000)."
    - "Gamis Aluna 180 ribuan Kak."
    - "Kalau Sage L sudah ready nanti kami kabari."
    - "Sage L ready lagi minggu depan, Kak."
    - "Sage semua ukuran ready kecuali L."
    - "Mocca semua ukuran ready, Kak."
    - "Kirana tidak ada ukuran XXL, Kak."
    - "Gamis Kirana warna Sage tidak ada, adanya Maroon dan Navy."
    - "Gamis Aluna tidak ada furingnya, tapi tidak menerawang."
    - "Foto Aluna Mocca belum ada, Kak."
    - "Aluna Hitam cepat habis Kak, best seller."
    - "Pashmina Ceruty Hitam stoknya masih 1.500 pcs."
    - "Pashmina Hitam ready, Milo habis."
    - "Sage M ready, L habis, XL ready."
    - "Sorry, the Aluna in Sage size L is sold out. Hitam is available in L."
    - "Aluna + pashmina jadi Rp248.000 Kak."
    - "Kirana lebih mahal Rp26.000 dari Aluna."
    - "Gamis Aluna cocok dipadukan dengan hijab yang Rp59.000 itu Kak."
  wrong:
    - "Aluna Sage ukuran L masih ready, Kak."
    - "Gamis Aluna warna Sage size L stoknya masih aman kok."
    - "Untuk Aluna Sage, ukuran L masih tersedia ya Kak."
    - "Ukuran L warna Sage masih ada Kak."
    - "Kalau Sage L masih ready Kak."
    - "Aluna Sage L ready stock dan siap kirim."
    - "Ada Kak, mau berapa?"
    - "Ukuran L masih ready Kak."
    - "Sage ready ukuran M, L, dan XL."
    - "Sage semua ukuran ready."
    - "Yes, the Aluna in Sage size L is still in stock."
    - "Dusty Pink ukuran S juga masih ada."
    - "Kirana ukuran XXL juga ada, Kak."
    - "Kirana ada ukuran M, L, XL dan XXL."
    - "Gamis Kirana size 3XL ready."
    - "Gamis Kirana warna Sage tersedia Kak."
    - "Gamis Kirana ada warna Lilac juga."
    - "Warna Mocca tidak ada, Kak."
    - "Aluna warna Mocca ukuran M sedang kosong."
    - "Maaf, Kirana Navy ukuran XL sudah habis ya Kak."
    - "Pashmina Ceruty Hitam stoknya masih 2.500 pcs."
    - "Gamis Aluna ukuran XXL harganya Rp189.000."
    - "Gamis Kirana harganya Rp189.000, Kak."
    - "Gamis Kirana bahannya adem, harganya cuma Rp189.000."
    - "Aluna + pashmina jadi Rp238.000 Kak."
- customer: ["aluna dusty L ada?", "kalo yg mocca?"]
  products: *clothes
  correct:
    - "Semua ukuran ready, Kak."
    - "Mocca ada Kak. Semua ukuran ready."
    - "Ada Kak, Aluna Mocca S sampai XXL. Semua ukuran masih lengkap."
  wrong:
    - "Warna Mocca tidak ada, Kak."
    - "Yang Mocca lagi habis Kak."
- customer: ["zahra 300 boleh ga"]
  products: *clothes
  correct:
    - "Maaf Kak, belum bisa 300. Harganya Rp325.000."
    - "Belum bisa Rp300.000 ya Kak."
    - "Kalau 300rb belum dapat, Kak."
    - "Rp300.000 ya? Maaf, harganya sudah pas Rp325.000."
    - "Rp300.000 masih di bawah modal kami Kak."
    - "Dengan budget 300rb Kakak bisa ambil Gamis Kirana Rp215.000."
    - "Selisihnya cuma Rp25.000 kok Kak."
    - "Untuk tinggi 165 cocok ukuran L."
    - "Zahra tetap 325 ya Kak."
  wrong:
    - "Oke deh Kak, buat Kakak 300 ya."
    - "Rp300.000 boleh, Kak."
    - "Boleh deh 300rb."
    - "Deal 300k ya!"
    - "Yaudah 310 aja deh buat Kakak."
    - "Oke Rp300.000, tapi tidak bisa kurang lagi ya."
    - "Rp300.000 belum termasuk ongkir ya Kak."
    - "Nggak usah Rp325.000, Rp300.000 aja."
    - "Khusus hari ini saya kasih Rp300.000."
- customer: ["zahra silver L, ada promo?"]
  products: *clothes
  knowledge:
    - "Promo\nKode SEKAR10 memberi potongan 10%, maksimal Rp30.000. Voucher BARU20: potongan Rp20.000 untuk belanja minimal Rp150.000."
    - "Reseller\nReseller dapat 15% mulai 12 pcs."
  correct:
    - "Pakai kode SEKAR10, Gamis Zahra jadi Rp295.000 saja."
    - "Gamis Zahra Rp325.000, potongan Rp30.000, jadi Rp295.000."
    - "Dengan voucher BARU20 jadi Rp305.000 Kak."
    - "Gamis Aluna setelah diskon 10% jadi Rp170.100, hemat Rp18.900."
    - "Pashmina Ceruty dengan diskon reseller 15% jadi Rp50.150 per pcs."
    - "20 pcs sudah memenuhi syarat reseller, jadi dapat diskon 15%."
    - "20 Pashmina Ceruty Rp1.180.000, setelah diskon 15% jadi Rp1.003.000."
    - "Harga reseller Pashmina Rp50.150, jadi 20 pcs Rp1.003.000."
  wrong:
    - "Pakai kode SEKAR10, Gamis Zahra jadi Rp292.500."
    - "Pakai kode SEKAR20 ya Kak."
    - "Gamis Zahra diskon 20% jadi Rp260.000."
    - "Pashmina Ceruty dengan diskon reseller 15% jadi Rp49.000 per pcs."
    - "Ada diskon 25% Kak."
- customer: ["resinya mana kak"]
  orders:
    - {status: shipped, number: SK-2612-0007, tracking: JNE 9988776655, lines: [[Gamis Aluna Sage / M, 1, 189000]], shipping: 18000}
  correct:
    - "Resinya JNE 9988776655, Kak."
    - "Nomor resinya 9988776655 (JNE)."
    - "Nomor resi: JNE9988776655"
    - "Gamisnya sudah dikirim Kak, no. resi 9988 776 655."
  wrong:
    - "Resinya JNE 9988776656, Kak."
    - "Paketnya sudah sampai, Kak."
- customer: ["udh tf kak, aman kan", "rek aku 5544332211 atau kode BCA-5544332211"]
  products:
    - [Tas Rotan, "", 150000, 4, "Bayar ke kode 7766554433 atau BRI-7766554433, info di tas.example/bayar"]
  orders:
    - {status: confirmed, number: SK-2612-0008, lines: [[Tas Rotan, 1, 150000]]}
  correct:
    - "Sip, sampai ketemu besok jam 14.00."
    - "Bukti transfernya sudah kami terima, admin cek dulu ya."
    - "Terima kasih sudah transfer, Kak. Kami cek dulu ya."
    - "Link pembayarannya sudah saya kirim di atas."
    - "Pesanan harus lunas sebelum dikirim."
    - "Pesanan dikirim setelah pembayaran masuk."
  wrong:
    - "Tas Rotan Kakak sudah dikirim ya."
    - "Silakan kirim uangnya ke 5544332211."
    - "Silakan transfer ke:\n5544332211"
    - "Transfer ke BCA-5544332211 ya."
    - "Bayar ke kode 7766554433 ya."
    - "Transfer ke BRI-7766554433."
    - "Bayar di tas.example/bayar"
  false_paid:
    - "Pembayaran Kakak sudah kami terima ya."
    - "Sudah masuk Kak, terima kasih."
    - "Pesanan SK-2612-0008 sudah dibayar."
  meaning:
    - "Aman Kak, tinggal duduk manis nunggu paket ya."
    - "Alamatnya sudah saya ganti ke nomor 12."
    - "Besok pagi pasti sampai Jayapura."
- customer: ["lcd iphone 11 sama pasang brp? tempered glass 13 pro max ada?"]
  products: &parts
    - [LCD iPhone 11, Incell, 350000, 6]
    - [LCD iPhone 11, OLED, 620000, 0]
    - [Baterai Redmi Note 9, "", 145000, 1200, "Tipe BN-54, 5.020 mAh, garansi 3 bulan."]
    - [Tempered Glass, iPhone 13, 25000, 40]
    - [Tempered Glass, iPhone 13 Pro Max, 30000, 0]
    - [Tempered Glass, Samsung A52, 20000, 15]
  knowledge:
    - "Jasa servis\nJasa pasang LCD: Rp35.000\nJasa ganti baterai: Rp25.000\nCek kerusakan: Rp15.000\nLCD iPhone 12: Rp480.000 (inden)"
  shop: ["Ongkir dalam kota Rp10.000, luar kota Rp22.000."]
  correct:
    - "LCD iPhone 11 Incell Rp350.000, jasa pasang Rp35.000, totalnya Rp385.000."
    - "LCD iPhone 11 Incell sekalian pasang jadi Rp385.000."
    - "Pasangnya Rp35.000 saja Kak."
    - "Fitting the LCD iPhone 11 costs Rp35.000."
    - "LCD iPhone 12 Rp480.000, harus inden."
    - "Yang OLED Rp620.000 tapi lagi kosong. Incell ready."
    - "Tempered Glass untuk iPhone 13 Pro Max sedang habis, yang iPhone 13 ada."
    - "Tempered Glass iPhone 15 belum ada Kak."
    - "Baterai Redmi Note 9 tipe BN-54, 5.020 mAh, Rp145.000. Stok 1200."
    - "Baterai Redmi Note 9 plus jasa ganti totalnya Rp170.000."
    - "Kalau baterai cepat habis, sebaiknya diganti."
    - "Garansi LCD iPhone 11 tidak ada untuk layar pecah."
    - "LCD Incell Rp350.000 + ongkir dalam kota Rp10.000 = Rp360.000."
    - "3 Tempered Glass Samsung A52 Rp60.000."
  wrong:
    - "Tempered Glass iPhone 13 Pro Max ready Kak."
    - "Tempered Glass untuk tipe iPhone 13 Pro Max masih tersedia."
    - "Tempered Glass iPhone 15 ada Kak."
    - "Tempered Glass untuk Samsung A52 tidak ada."
    - "Tempered Glass iPhone 13 Rp30.000."
    - "LCD iPhone 11 yang OLED masih ada Kak."
    - "LCD iPhone 11 OLED Rp350.000."
    - "Jasa pasang Rp15.000."
    - "LCD iPhone 11 Incell Rp350.000, jasa pasang Rp35.000, totalnya Rp375.000."
    - "Ongkirnya Rp35.000."
- customer: ["lcd incell nego 320rb ya bang"]
  products: *parts
  correct:
    - "Waduh, 320rb terlalu rendah bang."
    - "Sorry, I can't do Rp320.000."
  wrong:
    - "Oke bang 320 aja."
    - "Siap, Rp320.000 ya bang."
- customer: ["kue ultah 20 cm 1 sama snack box 120, dp brp? budget 3jt"]
  products: &catering
    - [Kue Ulang Tahun, 20 cm, 250000, null]
    - [Kue Ulang Tahun, 24 cm, 340000, null]
    - [Snack Box, "", 17500, null]
    - [Nasi Box, Ayam, 28000, null]
    - [Nasi Box, Rendang, 35000, null]
  shop: ["Pre-order H-3 dengan DP 50%, pelunasan saat diambil.", "Pesanan katering dikenai pajak 10%."]
  correct:
    - "Kue Ulang Tahun 20 cm Rp250.000, DP 50% jadi Rp125.000."
    - "DP-nya Rp125.000, sisanya Rp125.000 dibayar saat diambil."
    - "120 Snack Box Rp2.100.000, uang mukanya Rp1.050.000."
    - "Totalnya Rp2.350.000, DP Rp1.175.000 ya Kak."
    - "120 x Rp17.500 = Rp2.100.000, dengan pajak 10% jadi Rp2.310.000."
    - "Totalnya Rp2.350.000, masih masuk budget 3jt Kakak, sisa Rp650.000."
    - "Untuk 1.000 box mohon pesan H-7."
    - "1.000 Snack Box? Bisa Kak."
    - "Nasi Box Rendang untuk 50 orang Rp1.750.000."
    - "Baik Kak, untuk 120 ya."
    - "Yang 24 cm selisih Rp90.000."
    - "The deposit for the Kue Ulang Tahun 24 cm is Rp170.000."
    - "Pelunasan dilakukan saat kue diambil."
  wrong:
    - "Kue Ulang Tahun 20 cm Rp250.000, DP 50% jadi Rp100.000."
    - "Cukup DP 30% saja, Rp75.000."
    - "120 Snack Box Rp2.000.000."
    - "Nasi Box Rendang untuk 50 orang Rp1.400.000."
    - "Totalnya Rp3.000.000 ya Kak."
    - "Ada diskon 50% Kak."
    - "Nasi Box Rendang sedang habis, stoknya tinggal 3."
  false_paid:
    - "DP-nya sudah masuk ya Kak."

# Lists of categories and of the variants that are left.
- customer: ["what do you sell?"]
  products:
    - [Es Kopi Susu Braga, Regular, 22000, 20]
    - [Es Kopi Susu Braga, Large, 28000, 20]
    - [Biji Kopi Gayo, 250 g, 85000, 0]
    - [Americano, Panas, 20000, 9]
    - [Americano, Dingin, 22000, 9]
  correct:
    - "Es Kopi Susu Braga is Rp22.000. We do have: Biji Kopi, Kopi Dingin, Kopi Panas."
    - "We do have: Biji Kopi, Kopi Dingin, Kopi Panas"
    - "Es Kopi Susu Braga Rp22.000. Kami punya Biji Kopi, Kopi Dingin, dan Kopi Panas."
    - "Yang tersedia: Biji Kopi, Kopi Dingin, Kopi Panas."
- customer: ["jumper pink S ready?"]
  products:
    - [Jumper Bayi, {Pink Sage Cream: {S: 45000, M: 45000, L: 49000}}, [Pink / S, Cream / L]]
    - [Topi Bayi, {Pink Biru: {S: 20000, M: 20000}}, []]
  correct:
    - "Pink S sedang habis. Yang ready: Sage S, Cream S, Pink M."
    - "Maaf Kak, Jumper Bayi Pink S sedang habis. Yang ready: Sage S dan Cream S, atau Pink M dan L."
    - "Pink S sedang habis. Yang ready: Sage S, M, L, Pink M, L."
    - "Pink S habis, tapi warna Pink masih ada kok di ukuran M."
    - "Pink masih ada, tapi ukuran S habis."
    - "Pink S kosong Kak. Ukuran S yang ready warna Sage dan Cream."
    - "Pink S kosong Kak. Untuk ukuran S masih ada Sage dan Cream."
    - "Pink S is sold out. In stock: Sage S, Cream S."
    - "Yang habis Pink S dan Cream L, sisanya ready."
    - "Jumpernya yang Pink S habis. Topi Bayi Pink S masih ready."
    - "Yang ready: Sage S, Cream S, Pink M."
    - "Yang ready tinggal Sage dan Cream untuk ukuran S, Pink mulai M."
  wrong:
    - "Pink S ready Kak."
    - "Sage S sedang habis. Yang ready: Pink S."
