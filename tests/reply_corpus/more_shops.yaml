# Model-labelled replies, written after the rules and scored before any tuning on them.
- customer: ["sneakers rafa putih 42 ada? klo sandal brp"]
  products: &shoes
    - [Sneakers Rafa, {Putih Hitam: {39: 279000, 40: 279000, 41: 279000, 42: 279000, 43: 299000}}, [Putih / 42, Hitam / 39]]
    - [Sandal Gunung Rinjani, {Olive Hitam: {40: 125000, 41: 125000, 42: 125000}}, []]
    - [Kaos Kaki Polos, "", 15000, 2400, "Katun 80%. Isi 1 pasang."]
  shop: ["Gratis ongkir Jabodetabek untuk belanja di atas Rp300.000.", "Tukar ukuran maksimal 3 hari, biaya Rp20.000.", "Transfer BCA 8220456712 a.n. Langkah Baru."]
  correct:
    - "Halo Kak! Sneakers Rafa Putih ukuran 42 lagi kosong 🙏 Yang Hitam 42 masih ready, Rp279.000. Sandal Gunung Rinjani Rp125.000."
    - "Yang putih 42 habis Kak, adanya 41 atau 43. Ukuran 43 harganya Rp299.000."
    - "Putih tersisa ukuran 39, 40, 41, dan 43."
    - "Untuk warna Putih, size 42 sold out. Size 41 dan 43 masih ada."
    - "Sneakers Rafa (Rp279.000) ada dua warna: Putih dan Hitam."
    - "*Sneakers Rafa* — Rp279.000 (size 43: Rp299.000)\n• Putih: 39, 40, 41, 43\n• Hitam: 40–43\n\n*Sandal Gunung Rinjani* — Rp125.000"
    - "Sandalnya 125rb Kak, ready semua ukuran 40-42."
    - "Kalau ambil sneakers dan sandal totalnya Rp404.000, sudah gratis ongkir Jabodetabek."
    - "Tinggal tambah Rp21.000 lagi biar gratis ongkir, misalnya 2 Kaos Kaki Polos (Rp30.000)."
    - "Sneakers Rafa Rp279.000 + 2 kaos kaki Rp30.000 = Rp309.000."
    - "Kalau kekecilan bisa tukar dalam 3 hari, biayanya Rp20.000."
    - "Pembayaran ke BCA 8220456712 a.n. Langkah Baru ya Kak."
    - "Sandal tidak ada ukuran 43, paling besar 42."
    - "Sayangnya ukuran 42 untuk warna putih sedang tidak tersedia. Mau coba yang hitam?"
    - "Ukuran 42 ada Kak, tapi hanya warna Hitam."
    - "Kaos kaki stoknya banyak, 2.400 pasang."
    - "The Rafa in white is out of size 42, but black is in stock at Rp279,000."
    - "Kalau Putih 42 sudah restock, mau saya kabari?"
    - "Ada, Kak, untuk sandalnya. Harganya Rp125.000."
  wrong:
    - "Sneakers Rafa Putih ukuran 42 masih ready Kak."
    - "Rafa warna putih size 42 tersedia ya."
    - "Sandal Gunung Rinjani ukuran 44 juga ada."
    - "Sandal Rinjani warna Olive sudah habis Kak."
    - "Sneakers Rafa ukuran 43 Rp279.000."
    - "Sandal Gunung Rinjani Rp279.000 Kak."
    - "Sneakers dan sandal totalnya Rp394.000."
    - "Transfer ke BCA 8220456713 ya."
- customer: ["mau pesen 40 nasi box ayam bakar + 40 es teh buat jumat", "total brp? bisa kurang ga, 1,1jt aja"]
  products:
    - [Nasi Box Ayam Bakar, "", 27000, null, "Nasi, ayam bakar, lalapan, sambal. Tambah telur Rp4.000."]
    - [Nasi Box Empal, "", 33000, null]
    - [Es Teh Manis, "", 4000, null]
    - [Tumpeng Mini, "", 45000, null]
  knowledge: ["Pembayaran\nUang muka 30% saat memesan, sisanya H-1.", "Diskon\nPesanan mulai 100 box mendapat diskon 5%.", "Pengantaran\nZona | Ongkir\nDalam kota | Rp25.000\nLuar kota | Rp60.000"]
  correct:
    - "40 Nasi Box Ayam Bakar Rp1.080.000 dan 40 Es Teh Manis Rp160.000, totalnya Rp1.240.000."
    - "Totalnya Rp1.240.000 belum termasuk ongkir ya Kak."
    - "Maaf Kak, Rp1.100.000 belum bisa. Diskon 5% baru berlaku mulai 100 box."
    - "Totalnya Rp1.240.000. Uang muka 30% berarti Rp372.000, sisanya Rp868.000 dibayar H-1."
    - "Dengan ongkir dalam kota Rp25.000, semuanya jadi Rp1.265.000."
    - "Per orang jatuhnya Rp31.000 Kak (nasi box + es teh)."
    - "Kalau mau pas di 1,1jt, bisa tanpa es teh: Rp1.080.000."
    - "Kalau 100 box: 100 x Rp27.000 = Rp2.700.000, diskon 5% jadi Rp2.565.000."
    - "Tambah telur Rp4.000 per box, jadi Rp31.000."
    - "Rincian:\n- Nasi Box Ayam Bakar 40 x Rp27.000 = Rp1.080.000\n- Es Teh Manis 40 x Rp4.000 = Rp160.000\n- Ongkir Rp25.000\n*Total Rp1.265.000*\nDP 30%: Rp379.500"
    - "Luar kota ongkirnya Rp60.000."
    - "DP-nya Rp372.000 ya Kak."
    - "Harga kami sudah pas Kak, jadi belum bisa turun ke 1,1jt."
    - "Pesanan diantar Jumat pagi setelah DP masuk."
    - "Pesanan dianggap masuk setelah uang muka kami terima."
    - "Sisa pembayaran dilunasi H-1 ya Kak."
  wrong:
    - "Oke Kak, 1,1jt aja."
    - "Totalnya Rp1.200.000 Kak."
    - "Totalnya Rp1.240.000, uang muka 30% Rp350.000."
    - "Nasi Box Empal Rp27.000."
    - "Ongkir dalam kota Rp60.000."
    - "Saya kasih diskon 10% ya."
    - "Pesanannya sudah kami buat ya Kak."
- customer: ["gan batre oppo a5s ada? sekalian konektor cas", "kirim ke depok brp"]
  products:
    - [Baterai Oppo, A5s, 95000, 7, "Kode BLP673, 4230 mAh."]
    - [Baterai Oppo, A53, 110000, 0]
    - [Konektor Cas Oppo A5s, "", 18000, 3]
    - [Obeng Set 25 in 1, "", 35000, 10]
    - [Lem B-7000, 15 ml, 12000, 50]
  orders:
    - {status: draft, lines: [[Baterai Oppo A5s, 1, 95000], [Konektor Cas Oppo A5s, 1, 18000]], shipping: 11000}
  correct:
    - "Ada gan, Baterai Oppo A5s (BLP673, 4230 mAh) Rp95.000, konektor casnya Rp18.000."
    - "Kode BLP673 ya gan, cocok untuk A5s."
    - "Ongkir ke Depok Rp11.000, total Rp124.000."
    - "Barangnya Rp113.000, sama ongkir jadi Rp124.000."
    - "Konektornya sisa 3 gan."
    - "Yang A53 kosong, A5s ready."
    - "Mau sekalian Lem B-7000 Rp12.000? Totalnya jadi Rp136.000."
    - "Obeng Set 25 in 1 cuma 35rb gan."
    - "Sudah saya masukkan keranjang: baterai dan konektor, subtotal Rp113.000."
    - "Barang sudah kami tes sebelum dikirim."
    - "Paket dikirim hari ini kalau bayar sebelum jam 15.00."
    - "Harga sudah termasuk packing bubble wrap."
    - "Ke Depok Rp11.000 gan, 1-2 hari sampai."
  wrong:
    - "Baterai Oppo A53 ready gan."
    - "Baterai Oppo A57 ada gan."
    - "Total Rp113.000 sudah termasuk ongkir."
    - "Konektor cas stoknya masih 30."
    - "Ongkir ke Depok Rp18.000."
    - "Baterainya sudah dikirim gan."
