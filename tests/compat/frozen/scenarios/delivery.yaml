title: An address in pieces
chat:
  - customer: pesan nastar nanas 1
  - customer: dikirim ya
  - reply: [alamat]
  - customer: [jl. setiabudi 100, rt 02 rw 05, bandung]
  - reply: [setiabudi 100, rt 02 rw 05, bandung]
  - customer: ya
ends:
  orders:
    - {status: confirmed, delivery: shipping, address: [setiabudi 100, rt 02 rw 05, bandung]}
---
title: A pin on the map
chat:
  - customer: mau 1 lapis legit mini dikirim
  - customer: {latitude: -6.9175, longitude: 107.6191, name: Gedung Sate, address: "Jl. Diponegoro No. 22, Bandung"}
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-LGT: 1}, delivery: shipping, address: Diponegoro}
---
title: Another address after the bill
chat:
  - customer: 2 roti gulung abon, kirim ke Jl. Buah Batu 12
  - customer: eh kirimnya ke jl. kopo 33 aja
  - reply: [kecamatan dan kota mana, Kota Bandung]
  - customer: "1"
  - reply: [kopo 33, "(Kota Bandung)"]
  - customer: ya
ends:
  orders:
    - {status: confirmed, address: kopo 33}
---
title: Fetched after all
chat:
  - customer: 2 roti gulung abon, kirim ke Jl. Buah Batu 12
  - customer: ga jadi dikirim, saya ambil sendiri aja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-ABN: 2}, delivery: pick_up}
---
title: The address first, the things afterwards
chat:
  - customer: kak bisa kirim ke jl. pasteur 8 bandung?
  - customer: mau cold brew botol 1 liter 1
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KD-CBR-B: 1}, address: pasteur 8}
---
title: An address without a street's sign
chat:
  - customer: tumbler hijau 1
  - customer: kirim aja
  - customer: cibaduyut raya 45 deket pom bensin
  - reply: [kecamatan dan kota mana, Kota Bandung]
  - customer: iya
  - customer: betul
ends:
  orders:
    - {status: confirmed, lines: {AL-TUM-H: 1}, address: cibaduyut raya 45}
---
title: A wish for the order is kept
chat:
  - customer: mau red velvet utuh 1, tulisannya Selamat Ulang Tahun Ibu
  - customer: ambil besok jam 10
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-RED-W: 1}, note: Selamat Ulang Tahun Ibu, delivery: pick_up}
