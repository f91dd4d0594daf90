# Model-labelled replies for ten shops. See docs/architecture/reply-check.md.
- customer: ["kak gamis aluna ada warna apa aja?", "120rb boleh ga kak", "ambil 3 deh"]
  shop: ["Butik Rania, Jl. Melati No. 18 Bandung 40123. Buka 09.00-17.00. WA admin 0812-3456-7890. Transfer BCA 1234567890 a.n. Rania Putri. Katalog https://rania.id/katalog", "Gratis ongkir untuk belanja di atas Rp300.000. Tukar ukuran maksimal 3 hari. Voucher HEMAT10 diskon 10% minimal belanja Rp200.000."]
  knowledge: ["Size chart gamis: S LD 92 PB 135, M LD 96 PB 137, L LD 100 PB 138, XL LD 106 PB 140, XXL LD 112", "Harga grosir Kaos Basic | Jumlah | Harga per pcs\n12-23 pcs | 42.000\n24 pcs ke atas | 38.000", "Jasa permak potong panjang Rp15.000. Bungkus kado 5rb."]
  products:
    - [Gamis Aluna, {Hitam Navy Maroon Sage Dusty_Pink: {S: 149000, M: 149000, L: 149000, XL: 159000, XXL: 169000}}, [Navy / M, Maroon / XL, Maroon / XXL, Sage / S]]
    - [Kaos Basic, {Putih Hitam Abu: {M: 49000, L: 49000, XL: 55000}}, [Putih / L]]
    - [Pashmina Ceruty, {Mocca Hitam Cream: {All: 35000}}, [Cream / All]]
    - [Kulot Linen, "", 89000, 4]
  correct:
    - "Gamis Aluna ada 5 warna kak: hitam, navy, maroon, sage, sama dusty pink 😊"
    - "Ukuran S-L Rp149.000, XL Rp159.000, XXL Rp169.000 ya kak"
    - "Harganya 149-169rb tergantung size kak"
    - "Navy ready semua ukuran kecuali M ya kak"
    - "Yang navy M lagi kosong kak, tapi navy L sama hitam M masih ada"
    - "Maroon tinggal S, M, L aja kak. XL dan XXL habis"
    - "Maaf kak navy M habis. Mau coba sage M atau dusty pink M? Harganya sama, 149rb"
    - "Untuk size M yang ready: hitam, maroon, sage, dusty pink. Navy kosong."
    - "Semua warna ada size L kak"
    - "Sage S habis. Ukuran S masih ada warna Hitam, Navy, dan Maroon, atau Sage ukuran M, harganya Rp149.000."
    - "Kalau XL nambah 10rb ya kak, jadi 159rb"
    - "3 pcs gamis size M jadi Rp447.000 kak (149rb per pcs)"
    - "Gamis Aluna L 149rb + pashmina 35rb = 184rb kak"
    - "Gamisnya 149rb, kulot 89rb, kaos mulai 49rb"
    - "Maaf kak belum bisa 120rb, harganya udah pas 149rb 🙏"
    - "Waduh 120rb belum dapet kak hehe"
    - "Kalau 120 ribu kami belum bisa kasih ya kak, tapi ada voucher HEMAT10 buat belanja min 200rb"
    - "Belanja di atas 300rb gratis ongkir kak"
    - "Ambil 2 gamis totalnya 298rb, kurang 2rb lagi buat gratis ongkir kak"
    - "Size L LD 100 cm, panjang 138 cm. BB 60 kg TB 160 biasanya muat L kak"
    - "Grosir kaos basic: 12-23 pcs 42.000/pcs, 24 pcs ke atas 38.000/pcs"
    - "Kalau ambil 2 lusin kaos jadi 24 x 38.000 = Rp912.000 kak"
    - "Selusin kaos basic Rp504.000 ya kak, jatuhnya 42rb per potong"
    - "Bisa dipotong kak, biaya permak 15rb. Jadi gamis M + permak Rp164.000"
    - "Bungkus kado tambah Rp5.000 aja kak"
    - "Toko kami di Jl. Melati No. 18 Bandung 40123, buka jam 09.00-17.00"
    - "Transfer ke BCA 1234567890 a.n. Rania Putri ya kak"
    - "Foto lengkapnya di rania.id/katalog ya kak."
    - "Bisa hubungi admin di +62 812 3456 7890"
    - "Kaos putih L habis kak, adanya putih M atau XL. Kalau mau L ada hitam dan abu"
    - "Pashmina cream kosong, mocca & hitam ready, 35rb aja"
    - "Kulot linen sisa 4 pcs kak"
    - "Gamis Aluna belum ada warna putih kak, yang paling terang dusty pink"
    - "Size 3XL kami nggak ada kak, paling besar XXL"
    - "*Gamis Aluna*\n- S/M/L: Rp149.000\n- XL: Rp159.000\n- XXL: Rp169.000\n\n*Kaos Basic*\n- M/L: Rp49.000\n- XL: Rp55.000"
    - "The Aluna dress is IDR 149,000 in S to L. Navy is sold out in M only."
    - "Sage is available from M up to XXL, but not in S."
    - "Kalau navy M sudah ready lagi nanti aku kabari ya kak"
    - "Yang habis cuma navy M, maroon XL, maroon XXL, dan sage S. Sisanya aman"
    - "Hitam lengkap kak dari S sampai XXL, ga ada yang kosong"
    - "Dengan budget 120rb kakak bisa dapat kulot linen 89rb atau 2 kaos basic M 98rb"
    - "Selisih XL sama XXL cuma 10rb kok kak"
    - "Kakak cari yang navy M ya? Sayangnya itu lagi habis"
    - "2 gamis M 298rb, pakai HEMAT10 potong 29.800 jadi Rp268.200"
  wrong:
    - "Gamis Aluna size M Rp139.000 kak"
    - "Gamis Aluna XXL harganya 149rb"
    - "Oke deh kak 120rb boleh"
    - "Deal ya kak, gamisnya jadi Rp120.000"
    - "Navy M ready kak"
    - "Gamis Aluna hitam L habis kak"
    - "Gamis Aluna warna kuning ready kak"
    - "Transfer ke BCA 1234567809 ya kak"
    - "Cek di https://rania-promo.com/bayar ya"
    - "3 pcs gamis size M jadi Rp437.000"
    - "Kulot linen 49rb kak"
    - "Kulot linen sisa 9 pcs"
    - "Gamis Aluna tidak ada warna sage kak"
    - "Ongkirnya 12rb kak"
    - "Kaos basic putih L masih ada kak"
- customer: ["lcd iphone 13 brp bos", "ban 80/90-14 ada?", "900rb ya bos lcdnya", "pesanan saya gmn"]
  shop: ["Jaya Part. Garansi LCD 30 hari. Jasa pasang Rp50.000. Bisa bayar tunai saat ambil. Mandiri 137-00-1122334-5. Kirim sebelum jam 15.00 diproses hari yang sama."]
  knowledge: ["Ongkos servis | Biaya\nGanti oli | 10.000\nTambal tubeless | 15.000\nServis CVT | 65.000\nTune up | 85.000"]
  products:
    - [LCD iPhone 13, Incell, 650000, 5]
    - [LCD iPhone 13, OLED, 1250000, 2]
    - [LCD iPhone 13 Pro, OLED, 1850000, 0]
    - [LCD iPhone 11, Incell, 320000, 7]
    - [Baterai Samsung A52, "", 175000, 9, "4500 mAh, kode EB-BG781ABY"]
    - [Ban IRC NR82, 80/90-14, 185000, 6]
    - [Ban IRC NR82, 90/90-14, 215000, 0]
    - [Oli MPX2 10W-30, 800 ml, 52000, 30]
    - [Kampas Rem Vario 125, Depan, 45000, 11, "Part no 06455-KVB-T01"]
    - [Kampas Rem Vario 125, Belakang, 38000, 0]
  orders:
    - {status: shipped, number: JP-2612-0031, tracking: JP8812345678, lines: [[Baterai Samsung A52, 2, 175000]], shipping: 18000}
  correct:
    - "LCD iPhone 13 ada dua bos: Incell 650rb, OLED 1,25jt"
    - "Buat iPhone 13 ready, yang 13 Pro lagi kosong"
    - "iPhone 11 320rb, iPhone 13 mulai 650rb"
    - "Incell 650rb + pasang 50rb, total 700rb bos"
    - "OLED sekalian pasang jadi Rp1.300.000, garansi 30 hari"
    - "900rb belum nutup modal bos, OLED tetap 1.250.000"
    - "Kalau dananya 900rb mending ambil yang Incell, 650rb"
    - "Ban 80/90-14 ready Rp185.000, yang 90/90-14 habis"
    - "Ban IRC 80/90-14 cocok buat Beat 2019 dan Vario 110 depan"
    - "Baterai A52 4500 mAh harganya 175rb, kodenya EB-BG781ABY"
    - "Oli MPX2 10W-30 800 ml 52rb, jasa ganti 10rb, jadi 62rb"
    - "Ganti oli tiap 2.000 km ya bos, servis CVT tiap 8000 km"
    - "Kampas depan Vario 125 ada, 45rb. Belakang kosong bos"
    - "Nomor partnya 06455-KVB-T01"
    - "Biaya servis:\n1. Ganti oli 10.000\n2. Tambal tubeless 15.000\n3. Servis CVT 65.000\n4. Tune up 85.000"
    - "Pesanan JP-2612-0031 sudah dikirim bos, resi JP8812345678"
    - "Paketnya masih di jalan, belum sampai. Biasanya 2-3 hari"
    - "Kalau sudah sampai tolong video unboxing ya bos"
    - "Totalnya kemarin Rp368.000: 2 baterai 350rb plus ongkir 18rb"
    - "Bisa bayar cash pas ambil di toko bos"
    - "Rek Mandiri 1370011223345 ya"
    - "Order sebelum jam 15.00 langsung dikirim hari ini juga"
    - "LCD iPhone 14 belum ada bos, kami cuma punya 11 dan 13"
    - "OLED tinggal 2, Incell masih 5"
    - "Bedanya 600rb bos, OLED warnanya lebih mirip ori"
    - "2 ban 80/90-14 370rb, tambah oli 1 jadi 422rb"
    - "Your order has shipped. Tracking number: JP8812345678."
    - "The iPhone 13 OLED screen is Rp 1.25 million; the Pro one is out of stock."
    - "Estimasi tiba 31/12/2026 atau 2 Januari 2027 karena libur"
    - "Stok LCD 13 Pro belum tahu kapan masuk lagi bos"
    - "Pembayaran sudah kami terima dan barang sudah jalan"
    - "Sepasang kampas depan belakang 83rb, tapi yang belakang belum ready"
    - "HP-nya tipe SM-A525F kan bos? Cocok itu"
    - "Cek IMEI bisa ketik *#06# bos"
  wrong:
    - "LCD iPhone 13 OLED 650rb bos"
    - "Ya udah 900rb aja buat bos"
    - "LCD iPhone 13 Pro ready bos"
    - "Ban 90/90-14 ready stok"
    - "Resinya JP8812345687 bos"
    - "Pesanan JP-2612-0031 sudah dibatalkan"
    - "Paketnya sudah sampai bos"
    - "Pesanan JP-2612-0099 sudah dikirim"
    - "Totalnya Rp386.000"
    - "Servis CVT 75.000 bos"
    - "Baterai Samsung A52 lagi kosong"
    - "Ongkirnya Rp50.000"
    - "LCD iPhone 11 harganya 650rb"
- customer: ["mau pesan nasi box 50 buat tgl 5", "budget 1jt", "bisa 22rb per box?", "saya udah tf dp"]
  shop: ["Dapur Bu Sri. Minimal order 20 box, pesan H-2. DP 50%, pelunasan saat diantar. Antar gratis radius 5 km, lebih dari itu Rp20.000. BRI 0021 0100 4455 506"]
  knowledge: ["Prasmanan | 100 pax | 200 pax\nPaket Melati | Rp4.500.000 | Rp8.400.000\nPaket Mawar | Rp6.000.000 | Rp11.000.000", "Tambahan: kerupuk 1.000, buah 3.000, air mineral 2.500 per box"]
  products:
    - [Nasi Box Ayam Bakar, "", 25000, null]
    - [Nasi Box Rendang, "", 32000, null]
    - [Snack Box, Isi 3, 12000, null]
    - [Snack Box, Isi 4, 15000, null]
    - [Tumpeng, Mini, 35000, 0]
    - [Tumpeng, 20 porsi, 750000, null]
  orders:
    - {status: confirmed, number: DS-2612-0007, lines: [[Nasi Box Ayam Bakar, 50, 25000]], shipping: 20000, other: 635000}
  correct:
    - "50 box ayam bakar @25rb = Rp1.250.000, ongkir 20rb, total Rp1.270.000 Bu"
    - "DP 50% Rp635.000, sisanya Rp635.000 dibayar saat diantar"
    - "Dengan 1 juta dapat 40 box ayam bakar Bu"
    - "Mohon maaf Bu, Rp22.000 per box belum bisa. Paling murah ayam bakar Rp25.000"
    - "Harga 22rb tidak bisa ya Bu 🙏"
    - "Kalau ganti rendang 50 box jadi Rp1.600.000, selisih 7rb per box"
    - "30 ayam bakar + 20 rendang = 750.000 + 640.000 = Rp1.390.000"
    - "Snack box isi 3 12rb, isi 4 15rb"
    - "Paket Melati 100 pax Rp4.500.000, 200 pax Rp8.400.000. Paket Mawar 6jt dan 11jt"
    - "Paket Melati 100 pax jatuhnya Rp45.000 per orang"
    - "Tambah buah 3rb per box, jadi 28rb per box"
    - "Air mineral untuk 50 box tambah Rp125.000 Bu"
    - "Minimal order 20 box, jadi mulai Rp500.000"
    - "Setelah DP masuk, pesanan langsung kami proses ya Bu"
    - "Pembayarannya belum masuk Bu, kami cek dulu ya"
    - "Terima kasih Bu, bukti transfernya akan dicek admin. Begitu terkonfirmasi lunas kami kabari"
    - "Pesanan DS-2612-0007 masih menunggu pembayaran"
    - "Nanti diantar tanggal 5 Januari jam 10.30 ya Bu"
    - "Tumpeng mini sedang habis, yang 20 porsi bisa, 750rb"
    - "Transfer ke BRI 0021 0100 4455 506"
    - "Kalau Ibu sudah transfer, kirim buktinya di sini ya"
    - "Pesanan sudah kami catat, tinggal DP saja Bu"
    - "Pelunasan boleh tunai waktu pesanan sudah sampai"
    - "Antar gratis sampai 5 km, di luar itu 20rb"
    - "Once your payment is confirmed, we start cooking. The deposit is Rp635,000."
    - "Ibu bilang sudah transfer ya, tapi di sistem kami belum tercatat"
    - "Rendang 40 box 1.280.000, DP-nya 640rb"
    - "Budget 1jt untuk 50 orang pasnya snack box isi 4, totalnya 750rb"
    - "Nasi sekitar 200 gram, ayam 1/4 ekor, kotak 20x20 cm"
    - "Pesanan yang sudah dibayar tidak bisa dibatalkan H-1 ya Bu"
    - "Kapasitas kami sampai 1.000 box sehari Bu"
    - "Harga sudah termasuk sendok dan tisu, belum termasuk ongkir Rp20.000"
  wrong:
    - "Baik Bu, bisa 22rb per box"
    - "DP-nya Rp500.000 ya Bu"
    - "Totalnya Rp1.000.000 Bu"
    - "Pesanan Ibu sudah dikirim"
    - "Paket Mawar 100 pax Rp5.500.000"
    - "Nasi box rendang 25rb Bu"
    - "Tumpeng mini tersedia Bu"
    - "Transfer ke BRI 0021 0100 4455 560"
    - "Pembayaran sudah kami terima Bu"
    - "Pesanan DS-2612-0007 sudah lunas"
    - "DP sudah masuk ya Bu, terima kasih"
- customer: ["serum ada?", "can you do 70k for the serum?", "nomorku 085711223344"]
  shop: ["Glowie. Semua produk BPOM. Voucher GLOW15 potongan Rp15.000 min. belanja Rp150.000. IG instagram.com/glowie.id. COD tersedia."]
  knowledge: ["Serum Niacinamide 10% BPOM NA18211900123, exp 08/2028. Reseller: minimal belanja pertama Rp1.000.000, diskon 20%."]
  products:
    - [Serum Niacinamide, 20 ml, 79000, 14]
    - [Serum Niacinamide, 50 ml, 165000, 0]
    - [Sunscreen SPF 50, "", 68000, 3]
    - [Lip Cream, 01 Nude, 45000, 8]
    - [Lip Cream, 02 Peach, 45000, 0]
    - [Lip Cream, 03 Brick, 45000, 5]
    - [Cushion, Light, 120000, 2]
    - [Cushion, Natural, 120000, 0]
    - [Cushion, Sand, 120000, 6]
  orders:
    - {status: draft, lines: [[Serum Niacinamide 20 ml, 1, 79000], [Lip Cream 01 Nude, 2, 45000]], shipping: 11000, discount: 15000}
  correct:
    - "Serum 20 ml ready kak 79rb, yang 50 ml lagi kosong"
    - "Sorry, I can't do 70k. The serum is 79k."
    - "I'm afraid 70k is below our price, but GLOW15 takes Rp15,000 off orders from Rp150,000."
    - "Lip cream shade 01 dan 03 ready, 02 sold out kak"
    - "Selain peach semuanya ada kak"
    - "Cushion Natural habis, yang paling dekat Sand kak, sama-sama 120rb"
    - "Subtotal 169rb, ongkir 11rb, voucher -15rb, total 165rb"
    - "Setelah voucher jadi Rp154.000 belum ongkir"
    - "Total sebelum diskon Rp180.000, kakak hemat 15rb"
    - "2 lip cream 90rb ya kak"
    - "Kalau tambah sunscreen totalnya jadi Rp233.000"
    - "Serum + sunscreen 147rb, kurang 3rb lagi biar bisa pakai GLOW15"
    - "Sudah BPOM kak, nomornya NA18211900123, exp 08/2028"
    - "Sunscreen SPF 50 PA++++ 68k, sisa 3 aja"
    - "Pakai 2-3 tetes pagi dan malam, 20 ml cukup untuk 1,5 bulan"
    - "Reseller minimal belanja pertama 1jt, dapat diskon 20% kak"
    - "Harga reseller serum 20 ml jadi Rp63.200"
    - "Testimoni ada di https://instagram.com/glowie.id ya"
    - "Nomor penerimanya 085711223344 ya kak?"
    - "Bisa COD kak, bayar 165rb ke kurir pas paket sampai"
    - "Resi kami kirim setelah paket diserahkan ke kurir"
    - "Pesanannya belum dibuat ya kak, balas ya kalau sudah oke"
    - "Karena 50 ml habis, bisa ambil 2 botol 20 ml, 158rb"
    - "Toner belum ada kak, adanya serum, sunscreen, lip cream dan cushion"
    - "Cushion: Light (sisa 2), Natural (habis), Sand (ready)"
    - "Lip cream 45rb/pcs, mau yang Nude atau Brick?"
    - "We have Light and Sand in stock; Natural isn't available right now."
    - "Ongkir ke Depok 11rb, estimasi 1-2 hari"
    - "Serumnya udah masuk keranjang ya kak"
    - "Ukuran 50 ml normalnya 165rb, cuma stoknya belum ada"
    - "Peach memang paling laris kak makanya cepat habis, Nude ready kok"
    - "Serum 79rb itu harga per botol ya kak, bukan 70rb"
    - "Tanpa voucher totalnya 180rb kak"
    - "Paket dikirim H+1 setelah lunas ya kak"
    - "Cushion Light 1 sama lip cream Brick 1 jadi Rp165.000"
    - "Ready kak! Nude ada, Brick ada, cuma Peach yang nggak"
    - "Lip cream peach ready lagi kapan belum ada info kak"
    - "Mau sunscreen juga? Tambah 68rb aja"
    - "Three lip creams come to Rp135,000."
    - "Kakak tinggal bayar Rp165.000 ya"
  wrong:
    - "Sure, 70k is fine for the serum."
    - "Serum 50 ml ready kak"
    - "Lip cream 02 Peach tersedia kak"
    - "Totalnya Rp150.000 kak"
    - "Ongkirnya 15rb kak"
    - "Diskonnya Rp25.000 kak"
    - "Bayar lewat bit.ly/glowiepay ya"
    - "Kirim ke DANA 081299887766 ya kak"
    - "Your order has been shipped."
    - "Cushion Sand is sold out."
    - "Sunscreen 45rb kak"
- customer: ["min sepatu runner size 42 item ada?", "250 dapet ga", "kirim ke surabaya brp"]
  shop: ["Langkah Store. Kirim dari Bogor, Senin-Sabtu. Tukar size 7 hari, ongkir tukar ditanggung pembeli. Voucher LARI20: diskon 20%, maks Rp50.000. BNI 0987654321 a.n. Dedi"]
  knowledge: ["Ukuran insole: 39 = 24,5 cm, 40 = 25 cm, 41 = 26 cm, 42 = 26,5 cm, 43 = 27,5 cm", "Cuci sepatu: reguler 3 hari Rp35.000, kilat 1 hari Rp60.000"]
  products:
    - [Sepatu Runner, {Hitam Putih Abu: {"39": 289000, "40": 289000, "41": 289000, "42": 289000, "43": 299000}}, [Hitam / 42, Hitam / 43, Putih / 39]]
    - [Sandal Gunung, {Hitam Army: {"40": 125000, "42": 125000}}, []]
    - [Kaos Kaki Sport, "", 20000, 48]
  orders:
    - {status: draft, lines: [[Sepatu Runner Abu / 42, 1, 289000]], shipping: 24000}
  correct:
    - "Hitam 42 lagi habis kak, hitam tinggal 39, 40, 41"
    - "Size 42 masih ada di putih dan abu ya kak"
    - "Runner 39-42 harganya 289rb, khusus 43 299rb"
    - "250 belum dapet kak 😅 tapi pakai LARI20 jadi 239rb, malah lebih murah"
    - "Diskon 20% maksimal 50rb, jadi sepatunya Rp239.000 + ongkir Rp24.000 = Rp263.000"
    - "Ke Surabaya 24rb kak, totalnya 313rb"
    - "Kaki 26 cm pakai 41, kalau lebar ambil 42"
    - "Kaos kaki 20rb sepasang, 3 pasang 60rb"
    - "Sandal gunung 125rb, ready 40 & 42 warna hitam / army"
    - "Cuci reguler 35rb (3 hari), kilat 60rb (1 hari). Dua pasang reguler 70rb"
    - "Range harga kami 20rb-299rb kak"
    - "Size 44 belum kami produksi kak"
    - "Putih ada semua size selain 39"
    - "Kalau ga muat bisa tukar dalam 7 hari, ongkir tukarnya dari kakak ya"
    - "Black is gone in 42 and 43, but grey has every size."
    - "Abis transfer ke BNI 0987654321, paket kami kirim besoknya"
    - "Sepatu + sandal jadi 414rb, sama ongkir 438rb"
    - "Yang item 42 kosong kak, abu 42 aja gimana?"
    - "Harga segitu udah termasuk box kak, 289rb nett"
    - "Hitam ada kak, cuma size 42-nya yang habis"
  wrong:
    - "Sepatu Runner hitam 42 ready kak"
    - "Boleh deh 250 kak"
    - "Ongkir ke Surabaya 20rb"
    - "Pakai LARI20 jadi Rp231.200"
    - "Sandal gunung 115rb kak"
    - "Sepatu Runner size 45 ready"
    - "Transfer ke BNI 0987654312"
- customer: ["bu brownies sama bolu berapa", "buat 30 orang cukup berapa loyang", "ambil sendiri sabtu, bayar cash"]
  shop: ["Kue Mama Ida, Ruko Permata Blok C2 No. 7. Ambil jam 08.00-18.00. Kue ulang tahun DP 30%. Lilin Rp5.000, topper Rp15.000."]
  knowledge: ["Hampers Lebaran 2027\nHampers A (2 toples): 185.000\nHampers B (3 toples): 265.000\nHampers C (4 toples + kartu): 340.000", "Risol beli 50 pcs atau lebih Rp3.000/pcs"]
  products:
    - [Brownies Panggang, Original, 65000, 6]
    - [Brownies Panggang, Keju, 75000, 0]
    - [Bolu Pandan, "", 45000, 10, "Diameter 22 cm, 12 potong"]
    - [Kue Ultah, 16 cm, 180000, null]
    - [Kue Ultah, 20 cm, 260000, null]
    - [Risol Mayo, "", 3500, 200]
  orders:
    - {status: confirmed, number: MI-2612-0102, lines: [[Bolu Pandan, 3, 45000], [Brownies Panggang Original, 1, 65000]]}
  correct:
    - "Brownies 65rb, bolu 45rb per loyang Bu"
    - "Satu bolu 12 potong, untuk 30 orang 3 loyang cukup, Rp135.000"
    - "Brownies keju habis hari ini, original masih 6 loyang"
    - "Totalnya Rp200.000, dibayar tunai saat ambil hari Sabtu ya Bu"
    - "Pesanan MI-2612-0102 sudah tercatat, belum dibayar"
    - "Kue ultah 16 cm 180rb, 20 cm 260rb. DP 30% berarti 54rb atau 78rb"
    - "Yang 20 cm DP Rp78.000, pelunasan Rp182.000 pas ambil"
    - "Kue 16 cm + lilin + topper semuanya Rp200.000"
    - "Hampers mulai 185rb sampai 340rb Bu"
    - "5 Hampers B jadi Rp1.325.000"
    - "Risol 3.500 satunya, kalau 50 pcs jadi 3.000, total 150rb"
    - "Risol 60 biji Rp180.000 Bu"
    - "Per potongnya bolu cuma sekitar Rp3.750"
    - "Ambil di Ruko Permata Blok C2 No. 7 mulai jam 8 pagi"
    - "Tahan 3 hari di suhu ruang, seminggu di kulkas"
    - "Nanti kalau pesanannya sudah siap saya kabari"
    - "Tambah 1 brownies lagi jadi 265rb Bu"
    - "Hampers A dan C selisih 155rb"
    - "Uang pas 200rb ya Bu kalau ada"
    - "Bolu 2 brownies 2 totalnya 220.000"
  wrong:
    - "Bolu pandan Rp40.000 Bu"
    - "Totalnya Rp210.000"
    - "Pesanan MI-2612-0102 sudah dibayar"
    - "Brownies keju masih ada Bu"
    - "Hampers B 285.000"
    - "Risol 10 pcs Rp30.000"
    - "Pesanannya sudah dikirim Bu"
- customer: ["hi, do you have a case for iphone 15 pro?", "where's my order?", "charger 100rb aja ya"]
  shop: ["Gadgetku. Garansi toko 6 bulan. Cek resi di https://cekresi.com. Beli 3 case diskon 10%. Same day Jakarta Rp25.000."]
  products:
    - [Case Magsafe, {Bening Hitam: {iPhone 14: 85000, iPhone 15: 85000, iPhone 15 Pro: 95000}}, [Bening / iPhone 15 Pro]]
    - [Charger GaN, 20W, 119000, 15]
    - [Charger GaN, 65W, 279000, 1]
    - [Powerbank 10000 mAh, "", 199000, 0]
    - [Kabel USB-C, 1 m, 39000, 40]
    - [Kabel USB-C, 2 m, 55000, 22]
  orders:
    - {status: processing, number: GK-2612-0440, lines: [[Kabel USB-C 2 m, 2, 55000]], shipping: 9000}
    - {status: delivered, number: GK-2611-0218, tracking: SPXID041234567890, lines: [[Charger GaN 20W, 1, 119000]], shipping: 9000}
  correct:
    - "Yes! For the iPhone 15 Pro we have it in black at Rp95,000. Clear is sold out."
    - "Case iPhone 14 dan 15 85rb, 15 Pro 95rb"
    - "Order GK-2612-0440 is paid and being packed. It hasn't shipped yet, so there's no tracking number."
    - "Yang November (GK-2611-0218) sudah sampai, resinya SPXID041234567890"
    - "100rb masih di bawah harga kami kak, charger 20W pasnya 119rb"
    - "Pengennya sih kasih 100rb kak, tapi harganya sudah dari pusat"
    - "Charger 65W tinggal 1 unit, 279rb"
    - "Powerbank 10.000 mAh lagi kosong kak"
    - "Kabel 1 m 39rb, 2 m 55rb. Sama charger 20W jadi 158rb atau 174rb"
    - "3 case iPhone 15 = 255rb, diskon 10% jadi 229.500"
    - "Same day 25rb khusus Jakarta, reguler kemarin 9rb"
    - "Lacak di cekresi.com ya kak"
    - "20W bisa isi iPhone 15 sampai 50% dalam 30 menit"
    - "You paid Rp119,000 for the two cables including shipping."
    - "Untuk iPhone 16 case-nya belum masuk kak"
    - "Two 20W chargers would be Rp238,000, which is Rp41,000 less than one 65W."
    - "Pesanan kabelnya lagi kami siapkan, sore ini diserahkan ke kurir"
    - "Kabelnya support 60W dan transfer data 480 Mbps"
    - "Case bening cuma ada buat iPhone 14 dan iPhone 15"
    - "Charger 119rb 2 pcs ya kak? Jadi 238rb"
  wrong:
    - "Order GK-2612-0440 has been shipped."
    - "Oke kak chargernya 100rb"
    - "Charger 65W Rp119.000"
    - "Powerbank ready kak"
    - "Resinya SPXID041234567899"
    - "Lacak di gadgetku-resi.id ya"
- customer: ["sis daster jumbo motif bunga masih?", "ambil 5 bisa 50 aja ga", "jnt ke medan brp"]
  shop: ["Daster Ayu Solo. Order sebelum 14.00 kirim hari itu. Reseller min. 10 pcs potongan Rp5.000 per pcs. Rek BSI 7112233445. Shopee: shopee.co.id/dasterayu"]
  knowledge: ["Standar LD 110 muat sampai BB 65 kg. Jumbo LD 130 muat sampai BB 95 kg.", "Paket usaha | Isi | Harga\nPaket Hemat | 10 pcs | 450.000\nPaket Laris | 20 pcs | 850.000"]
  products:
    - [Daster Rayon, {Bunga Polos Batik: {Standar: 55000, Jumbo: 65000}}, [Bunga / Jumbo]]
    - [Piyama Anak, {Dino Unicorn: {S: 40000, M: 42000, L: 45000}}, [Unicorn / S, Unicorn / M, Unicorn / L]]
    - [Mukena Travel, "", 135000, 2]
  orders:
    - {status: draft, lines: [[Daster Rayon Batik / Jumbo, 5, 65000]], shipping: 46000}
  correct:
    - "Jumbo bunga kebetulan habis sis, yang jumbo tinggal polos sama batik"
    - "Motif bunga adanya ukuran standar aja, 55rb"
    - "Standar 55rb/jumbo 65rb ya sis"
    - "50 belum bisa sis, potongan baru ada kalau ambil 10 pcs"
    - "Ambil 10 jumbo potong 5rb per pcs, jadi 60rb satunya"
    - "10 pcs jumbo harga reseller totalnya 600rb"
    - "5 daster jumbo 325rb, J&T Medan 46rb, semuanya 371rb"
    - "Paket Hemat 450rb isi 10, Paket Laris 850rb isi 20"
    - "Piyama anak 40rb - 45rb, motif unicorn habis semua, dino lengkap"
    - "Piyama S, M, L berturut-turut 40rb, 42rb, 45rb"
    - "BB 80 kg aman pakai jumbo sis, LD 130"
    - "Mukena travel stoknya tinggal 2 nih sis, 135rb"
    - "Bisa juga checkout di shopee.co.id/dasterayu"
    - "Campur 3 jumbo 2 standar jadi 305rb belum ongkir"
    - "Begitu transferan masuk, langsung kami packing"
    - "Totalnya 325rb di luar ongkir ya"
    - "Jumbo lebih mahal 10rb karena kainnya lebih banyak"
    - "Bunga jumbo restock sekitar tanggal 10 sis, tapi belum pasti"
    - "Daster 65rb x 5 = 325rb"
    - "Yang unicorn udah nggak ada sis, mau dino aja?"
  wrong:
    - "Daster jumbo 55rb sis"
    - "5 pcs daster jumbo Rp300.000"
    - "Oke sis 50rb aja"
    - "Piyama unicorn M ready"
    - "Ongkir ke Medan 36rb"
    - "Rek BSI 7112233454 ya"
    - "Pesanan sis sudah kami kirim"
- customer: ["aki buat nmax ada?", "sekalian busi sama oli", "udah sy transfer ya"]
  shop: ["Sumber Motor. Tukar tambah aki lama potongan Rp20.000. Pasang gratis. Garansi aki 6 bulan. Telp (022) 7301234."]
  products:
    - [Aki GS Astra, GTZ5S, 235000, 4]
    - [Aki GS Astra, GTZ7V, 385000, 3]
    - [Busi NGK CPR8EA-9, "", 25000, 50]
    - [Oli Yamalube Super Matic, 1 L, 72000, 0]
    - [Oli Motul Scooter, 1 L, 95000, 8]
    - [Ban Maxxis Victra, 110/70-13, 345000, 2]
    - [Ban Maxxis Victra, 130/70-13, 420000, 2]
  orders:
    - {status: paid, number: SM-2612-0210, lines: [[Aki GS Astra GTZ7V, 1, 385000], [Busi NGK CPR8EA-9, 1, 25000]]}
  correct:
    - "NMAX pakai GTZ7V om, 385rb, ready"
    - "Kalau tukar tambah aki lama jadi 365rb"
    - "Busi NGK CPR8EA-9 25rb"
    - "Yamalube kosong om, gantinya Motul 1 liter 95rb"
    - "Aki, busi, oli Motul semua 505rb"
    - "Ban depan 110/70-13 345rb, belakang 130/70-13 420rb, sepasang 765rb"
    - "Transfernya sudah masuk om, Rp410.000. Pesanan SM-2612-0210 lunas"
    - "Barang belum dikirim, besok pagi jalan"
    - "Akinya 12V 6Ah, garansi 6 bulan"
    - "GTZ5S yang 235rb itu buat Beat, ga muat di NMAX 155"
    - "Telepon aja ke 022-7301234 om"
    - "Olinya belum termasuk di pesanan ini, tambah 95rb kalau mau"
    - "Busi ganti tiap 8.000-10.000 km"
    - "Ban masing-masing ukuran sisa 2"
    - "Motul memang 23rb lebih mahal dari Yamalube"
    - "Resi menyusul setelah dipickup kurir ya om"
    - "NMAX 2020 ke atas akinya sama om"
    - "Payment received, thanks. We'll ship tomorrow before 10 am."
    - "4 busi pas 100rb om"
    - "Aki merek Yuasa kami ga jual om"
  wrong:
    - "Aki GTZ7V 235rb om"
    - "Oli Yamalube ready om"
    - "Pesanan SM-2612-0210 sudah dikirim"
    - "Totalnya Rp420.000"
    - "Resinya JX1234567890"
    - "Busi NGK habis om"
- customer: ["paket skincare buat jerawat apa ya", "budgetku 200an", "ada voucher?"]
  shop: ["Ayra Beauty. Voucher BARU25: potongan Rp25.000, minimal belanja Rp175.000. Gratis ongkir Jawa mulai Rp250.000."]
  knowledge: ["Facial di klinik: Basic 60 menit Rp150.000; Acne 90 menit Rp225.000. Booking DP Rp50.000."]
  products:
    - [Facial Wash Tea Tree, 100 ml, 48000, 20]
    - [Toner BHA, 100 ml, 72000, 9]
    - [Acne Spot Gel, 15 g, 59000, 0]
    - [Moisturizer Cica, 30 g, 85000, 12]
    - [Moisturizer Cica, 80 g, 175000, 4]
    - [Bedak Tabur, {Ivory Beige Tan: {Full: 66000, Refill: 44000}}, [Tan / Refill]]
  correct:
    - "Rekomendasiku:\n1. Facial Wash Tea Tree – Rp48.000\n2. Toner BHA – Rp72.000\n3. Moisturizer Cica 30 g – Rp85.000\nTotal Rp205.000"
    - "Facial wash, toner, moisturizer kecil 205rb, pakai BARU25 tinggal 180rb"
    - "Budget 200an cukup kok kak buat 3 produk"
    - "Ada kak, BARU25 potongan 25rb dengan belanja minimal 175rb"
    - "Spot gel lagi habis, sementara pakai toner BHA dulu ya"
    - "Moisturizer 30 g 85rb atau 80 g 175rb, lebih hemat yang besar"
    - "Facial acne 225rb 90 menit, DP 50rb, sisanya 175rb di klinik"
    - "Bedak full size 66rb, refill 44rb. Refill Tan kosong"
    - "Tan cuma ada yang full kak"
    - "Toner BHA 2% dipakai 2-3x seminggu"
    - "Free ongkir Jawa kalau belanja 250rb kak"
    - "Facial wash + toner baru 120rb, belum bisa pakai voucher"
    - "The wash and the toner together are Rp120,000."
    - "Hasil biasanya kelihatan 4-6 minggu, exp Maret 2028"
    - "Semua shade bedak ready untuk full size"
    - "Moisturizer besar pas 175rb, jadi cukup bayar 150rb dengan voucher"
    - "Yang di bawah 50rb ada facial wash dan refill bedak"
    - "Belum ada pesanan atas nama kakak, mau aku buatkan?"
    - "Toner 2 botol 144rb kak"
    - "Ivory buat kulit terang, Beige kuning langsat, Tan sawo matang"
  wrong:
    - "Toner BHA Rp62.000"
    - "Acne spot gel ready kak"
    - "Voucher BARU25 potongan Rp35.000"
    - "Facial wash + toner Rp110.000"
    - "Pesanan kakak sudah dibuat"
    - "Bedak tabur Ivory habis"
    - "Daftar di ayra-beauty.shop ya"
- products: [[Bolu Pandan, "", 45000, 10], [Risol Mayo, "", 3500, 200], [Brownies, "", 65000, 3]]
  correct: ["Bolu Pandan dan Brownies masing-masing Rp45.000 dan Rp65.000", "Bolu Pandan dan Brownies harganya 45rb dan 65rb", "Bolu, risol dan brownies harganya 45rb, 3.500 dan 65rb"]
  wrong: ["Bolu Pandan dan Brownies harganya 65rb dan 45rb"]
- shop: ["Beli 2 Bolu Pandan diskon Rp25.000"]
  knowledge: ["Hampers A (2 toples): 40.000", "Risol Mayo 50 pcs atau lebih Rp3.000/pcs"]
  products: [[Bolu Pandan, "", 45000, 10], [Risol Mayo, "", 3500, 200]]
  correct: ["Risol Mayo 60 pcs Rp180.000", "Bolu Pandan 45rb 2 pcs ya kak?"]
  wrong: ["2 Bolu Pandan Rp50.000", "2 Bolu Pandan Rp80.000", "Risol Mayo 49 pcs Rp147.000"]
