title: A yes to the offer of a person orders nothing
chat:
  - customer: flat white 1, ambil di toko
  - customer: kok lama ya?
  - reply: [sambungkan]
  - customer: boleh
ends:
  owner: person
  orders:
    - status: draft
---
title: Thanks after "later" orders nothing
chat:
  - customer: flat white 1, ambil di toko
  - customer: nanti dulu ya, tanya suami dulu
  - customer: oke makasih
  - reply_lacks: [Ringkasan pesanan]
  - customer: sip
never: [minta staf]
ends:
  orders:
    - status: draft
---
title: After a side question a bare yes brings the recap back
chat:
  - customer: flat white 1, ambil di toko
  - customer: buka sampai jam berapa?
  - reply: ["balas *YA*"]
  - customer: ya
  - reply: [Ringkasan pesanan]
  - reply_lacks: [sudah kami catat]
  - customer: ya
ends:
  orders:
    - status: confirmed
---
title: A yes with a pick-up time
chat:
  - customer: flat white 1, ambil di toko
  - customer: oke kak, saya ambil jam 4 ya
  - reply: [sudah kami catat, jam 4, /pay/]
ends:
  orders:
    - status: confirmed
      note: [jam 4]
      lines: {KP-FLW-R: 1}
---
title: A yes with a name
chat:
  - customer: flat white 1, ambil di toko
  - customer: iya betul, atas nama Sari
never: [belum ada]
ends:
  orders:
    - status: confirmed
      note: [Sari]
---
title: A yes that asks for the link
chat:
  - customer: flat white 1, ambil di toko
  - customer: ya, minta link pembayarannya
  - reply: [sudah kami catat]
ends:
  orders:
    - status: confirmed
---
title: A yes with a time, in English
chat:
  - customer: hello, one flat white please, I'll pick it up
  - customer: yes please, I'll collect it at 5pm
ends:
  orders:
    - status: confirmed
      note: [5pm]
---
title: A yes that puts the decision off
chat:
  - customer: flat white 1, ambil di toko
  - customer: oke, jam 4 saya kabari lagi
ends:
  orders:
    - status: draft
---
title: A question about cancelling is asked back
chat:
  - customer: flat white 1, ambil di toko
  - customer: ya
  - customer: pesanannya batal?
  - reply: [Mau saya batalkan]
  - customer: iya tolong
ends:
  orders:
    - status: cancelled
---
title: Asking for staff in the middle of an order
chat:
  - customer: flat white 1, ambil di toko
  - customer: minta staf
ends:
  owner: person
  orders:
    - status: draft
---
title: A yes in free wording is asked back in one line
chat:
  - customer: flat white 1, ambil di toko
  - customer: oke, nanti saya bayar lewat hp anak
  - reply: ['Balas *YA*']
  - reply_lacks: [Ringkasan pesanan, sudah kami catat]
  - customer: ya
ends:
  orders:
    - status: confirmed
