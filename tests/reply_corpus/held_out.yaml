# Model-labelled replies that were not used to tune the reply check. The format is in corpus.py.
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
