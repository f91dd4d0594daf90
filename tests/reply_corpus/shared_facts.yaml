# Replies that rest on regular prices, earlier blocks, requests and numbers that are text.
- customer: ["sunscreen 20 ya", "itu udh harga reseller kan? untungku brp per sunscreen kl jual harga normal"]
  products:
    - [Sunscreen Rona, "", 60000, 1200, "SPF 50, isi 40 ml", 15000]
    - [Toner Mawar, "", 44000, 30, "", 11000]
  orders:
    - {status: draft, lines: [[Sunscreen Rona, 20, 60000, 15000]], shipping: 18000}
  correct:
    - Sudah harga reseller, Kak. Harga normalnya Rp75.000, jadi untungnya Rp15.000 per pcs.
    - Sunscreen Rona harga reseller Rp60.000, normalnya Rp75.000.
    - Kalau dijual di harga normal Rp75.000, Kakak untung Rp15.000 per sunscreen.
    - Margin Sunscreen Rona Rp15.000 per botol, atau Rp300.000 untuk 20 pcs.
    - Untungnya 15rb per pcs kak
    - Total untung untuk 20 pcs Rp300.000 ya, Kak.
    - Yes, Rp60.000 is your reseller price. At the regular Rp75.000 you make Rp15.000 on each.
    - Sunscreen Rona masih ada 1.200, Kak.
    - Aman kak, di gudang ada 1.200.
    - Toner Mawar untuk Kakak Rp44.000, eceran Rp55.000.
  wrong:
    - Harga normalnya Rp80.000, jadi untungnya Rp20.000 per pcs.
    - Untungnya Rp25.000 per sunscreen.
    - Sunscreen Rona Rp15.000, Kak.
    - Toner Mawar sebotolnya Rp60.000.
    - Toner Mawar yang wangi itu buat reseller kena Rp60.000.
    - Sunscreen Rona masih ada 1.500, Kak.
- currency: USD
  customer: ["Can I exchange my mug for the large one?"]
  products:
    - [Mug, small, 800, 9]
    - [Mug, large, 1100, 4]
    - [Monitor 4K, "", 20000, 3, "27 inch, 4K panel"]
    - [Action Camera, "", 15000, 3, "Records in 4K"]
  orders:
    - {status: delivered, number: TS-2612-0001, lines: [[Mug small, 1, 800], [Monitor 4K, 1, 20000]]}
  results:
    - {delivery: {address: "7 Oak Road, Salem, OR 97301"}, if_approved: {costs_more: $3.00}}
  correct:
    - "Mug: large, $11.00 (yours was $8.00)"
    - You paid $8.00, so the difference is $3.00.
    - If the team approves, you would pay $3.00 more.
    - The large Mug costs $3.00 more than the small one.
    - The Monitor 4K at $200.00 stays in your order.
    - Yes, the Action Camera is 4K.
    - It would go to 7 Oak Road, Salem, OR 97301.
    - Delivery is to Salem, OR 97301, as before.
  wrong:
    - The large Mug is $8.00.
    - The difference is $5.00.
    - Your total was $8.00.
    - The Action Camera, our best seller, goes for $200.00.
    - The Action Camera will set you back $200.00.
- currency: USD
  customer: ["Please take the lamp off my order"]
  orders:
    - {status: paid, number: TS-2612-0002, lines: [[Desk Lamp, 1, 3500], [Office Chair, 2, 10000]]}
  results:
    - if_approved: {new_total: $200.00, costs_less: $35.00}
  correct:
    - The total would then be $200.00.
    - Without the Desk Lamp, your total would drop from $235.00 to $200.00.
    - If it is approved, you get $35.00 back.
  wrong:
    - The total would then be $190.00.
- customer: ["kurangin dikit dong"]
  products:
    - [Sepatu Kulit Pria, "", 450000, 6]
    - [Sabun Sepatu, "", 35000, 20]
    - [Semir Hitam, "", 27000, 20]
  knowledge: ["Jasa cuci sepatu Rp50.000 per pasang."]
  correct:
    - Maaf kak, harganya pas 450 ya.
    - Sabun Sepatu sebotolnya Rp35.000.
    - Kalau ambil Sabun Sepatu sekalian semirnya jadi Rp62.000.
    - Sepatu Kulit Pria bisa dicuci di sini Rp50.000 per pasang.
  wrong:
    - Oke deh, 400 aja
    - Buat kakak 425 deh
    - Sabun Sepatu sebotolnya Rp27.000.
    - Sabunnya sebotol Rp27.000.
    - Sabun Sepatu sebotolnya Rp50.000.
    - Sabun Sepatu, yang paling laris di toko kami, sebotolnya Rp27.000.
- customer: ["dp nya brp tadi? pengirimnya atas nama tokoku kan?"]
  products:
    - [Kue Ulang Tahun, 20 cm, 250000, 5, "", 30000]
  orders:
    - {status: confirmed, number: DL-2612-0007, lines: [[Kue Ulang Tahun 20 cm, 1, 250000, 30000]], shipping: 15000}
  amounts: {total: 132500}
  results:
    - their_orders:
        - {due_now: Rp132.500, delivery: {address: "Perum Griya Asri C2, Depok 16424", sender: Toko Sinta 88}}
  blocks:
    - "Pesanan *DL-2612-0007*\nTotal: Rp265.000\nDP: Rp132.500\nPenerima: Rina, 081234567890\nKartu ucapan: Rp7.500"
    - "Pesanan *DL-2612-0003* dibatalkan.\nTotal: Rp410.000"
  correct:
    - DP-nya Rp132.500, Kak.
    - Pengirimnya tertulis Toko Sinta 88, dikirim ke Perum Griya Asri C2, Depok 16424.
    - Pengiriman ke Depok 16424 ya, Kak.
    - Kode posnya 16424.
    - Penerimanya Rina, 081234567890.
    - Kartu ucapannya Rp7.500.
    - Kue Ulang Tahun lagi promo Rp250.000 dari Rp280.000, hemat Rp30.000.
    - Tadi totalnya Rp410.000, sekarang totalnya Rp265.000.
    - Yang DL-2612-0003 itu pesanan yang lama, Kak.
    - The deposit is Rp132.500, and the cake is Rp30.000 off.
    - Bayar DP Rp132.500 dulu ya, Kak.
  wrong:
    - Totalnya Rp410.000.
    - Total pesanan Kakak Rp410.000.
    - Ongkirnya Rp7.500.
    - Harganya 16424.
    - Transfer ke 081234567890 ya.
    - DP-nya Rp100.000.
- customer: ["kalau aku jual 90rb untungku brp?"]
  products:
    - [Serum Niacinamide, "", 68000, 40, "", 17000]
    - [Lip Tint, "", 39000, 40]
  orders:
    - {status: draft, lines: [[Lip Tint, 1, 39000]], shipping: 12000}
  correct:
    - Kalau dijual Rp90.000, untungnya Rp22.000 per botol.
    - Modal Serum Niacinamide Rp68.000, dijual Rp90.000 untungnya Rp22.000.
  wrong:
    - Kalau dijual Rp90.000, untungnya Rp32.000 per botol.
    - Serum Niacinamide sebotolnya Rp39.000.
    - Serum Niacinamide sebotolnya Rp12.000.
- customer: ["kampas rem nmax ada? sama oli"]
  products:
    - [Kampas Rem NMAX, "", 85000, 8, "Untuk NMAX 2020 ke atas, tahan 15.000 km, kode 2DP"]
    - [Oli Matic, "", 48000, 2400]
    - [Lampu LED 6000K, "", 120000, 5]
  correct:
    - Lampu LED 6000K harganya Rp120.000, gan.
    - Warnanya putih, 6000K.
    - Oli Matic ready 2.400, gan.
    - Kampas Rem NMAX buat bagian depan Rp85.000, olinya Rp48.000.
  wrong:
    - Kampas Rem NMAX satu set depan belakang Rp48.000.
    - Buat kampasnya siapin Rp120.000 gan.
- customer: ['gamis nayla lg diskon ya?', kalo 3 hematnya brp]
  products:
  - [Gamis Nayla, M, 150000, 4, 'Bahan toyobo, lebar 1.100 mm', 50000]
  - [Khimar Sofia, '', 65000, 1500]
  - [Ciput Rajut, '', 15000, 80]
  correct: ['Iya kak, Gamis Nayla dari Rp200.000 jadi Rp150.000.', 'Kalau ambil 3 hemat Rp150.000, Kak.',
    Hematnya Rp50.000 per gamis., Gamis Nayla lebih murah Rp50.000 dari biasanya., Khimar Sofia tersedia
      1.500 ya., 'Gamis Nayla cocoknya sama Khimar Sofia, cuma Rp65.000.', Gamis Nayla diskon 25% kak.,
    Untuk Gamis Nayla saya sarankan tambah ciput Rp15.000., Gamis Nayla bahannya toyobo. Kalau mau kerudung
      ada yang Rp65.000., Khimar Sofia ready. Ada juga dalaman Rp15.000.]
  wrong: [Khimar Sofia selembarnya Rp15.000., Khimar Sofia bahan ceruty premium Rp150.000., Khimar Sofia
      ready kak. Selembarnya Rp15.000., ya udah 140 deh kak, Gamis Nayla satu setelnya Rp65.000, Khimar
      Sofia hemat Rp50.000.]
- customer: ['tukar ke XL nambah brp?']
  products:
  - [Kemeja Flanel, L, 120000, 4]
  - [Kemeja Flanel, XL, 135000, 4]
  - [Topi, '', 40000, 3]
  orders:
  - status: delivered
    number: KF-2612-0004
    lines:
    - [Kemeja Flanel L, 1, 120000]
    shipping: 10000
  results:
  - if_approved: {costs_more: Rp15.000}
  correct: ['Kalau disetujui, selisihnya Rp15.000.', Kakak tinggal tambah bayar Rp15.000 kalau disetujui.,
    'Yang XL Rp135.000, kemarin Kakak bayar Rp120.000, jadi nambah Rp15.000.', Kemeja Flanel XL nambah
      15rb kak, Kurang bayarnya Rp15.000.]
  wrong: [Selisihnya Rp25.000., Kemeja Flanel XL Rp120.000., Ongkirnya Rp15.000.]
  meaning: [Kemeja Flanel XL sepotongnya Rp15.000.]
- currency: USD
  customer: ['remove the kettle, what''s my total then?']
  orders:
  - status: paid
    number: TS-2612-0009
    lines:
    - [Electric Kettle, 1, 4250]
    - [Smart TV 8K, 1, 99900]
  results:
  - if_approved: {new_total: $999.00, costs_less: $42.50}
    delivery: {address: '12 Elm St, Suite 1200, Austin, TX 78701'}
  correct: ['Your new total would be $999.00, and you''d be refunded $42.50 if approved.', 'Only the Smart
      TV 8K would remain, at $999.00.', 'It ships to 12 Elm St, Suite 1200, Austin, TX 78701.', 'Total:
      $999.00 once approved.', Removing the Electric Kettle lowers the total by $42.50., Your ZIP code
      is 78701.]
  wrong: [Your new total would be $989.00.]
  meaning: [The Smart TV 8K alone runs $42.50.]
- customer: ['cod ya, uang Rp100.000', 'bisa kurang?']
  products:
  - [Gamis Aluna, '', 185000, 4]
  - [Hijab Voal, '', 59000, 4]
  blocks: ["Gamis Aluna\nCatatan: uang Rp100.000"]
  correct: [Gamis Aluna tetap Rp185.000 ya Kak.]
  wrong: [Gamis Aluna untuk Kakak jadi Rp100.000., Ada diskon Rp100.000 buat Kakak.,
    Gamis Aluna tersedia dengan harga yang Rp59.000.]
- customer: ['jadi pesananku gimana?']
  products:
  - [Brownies Panggang Original, '', 75000, 9]
  - [Digital Camera, 24MP / 3x, 900000, 4]
  - [Digital Camera, 30MP / 10x, 950000, 4]
  orders:
  - status: paid
    number: DK-2612-0004
    lines:
    - [Brownies Panggang Original, 2, 75000]
    shipping: 30000
  correct: ['Pesanan tetap 2 brownies, Rp180.000 dan sudah lunas.', We have no 24MP / 10x camera.,
    The brownies are all of order DK-2612-0004 (Rp180.000).]
  wrong: [Brownies sekotaknya Rp180.000., 2 brownies Rp180.000.]
