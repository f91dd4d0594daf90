title: Half a kilo beside two drinks
chat:
  - customer: I'd like 2 large cappuccinos and half a kilo of granola
  - customer: I will pick it up
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, total: 126000}
---
title: Setengah kilo
chat:
  - customer: mau granola setengah kilo
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 60000}
---
title: Grams of goods by the kilo
chat:
  - customer: pesan granola 250 gram
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 30000}
---
title: A decimal comma
chat:
  - customer: granola 1,5 kg ya
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 180000}
---
title: One and a half kilos
chat:
  - customer: I want one and a half kilos of granola
  - customer: I will pick it up
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, total: 180000}
---
title: Ounces, and then more
chat:
  - customer: mau granola 1 ons
  - customer: tambah granola 200 gram
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 36000}
---
title: A weight is corrected
chat:
  - customer: mau granola 2 kg
  - customer: granolanya jadi setengah kilo
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 60000}
---
title: A weight without the name
chat:
  - customer: mau granola dua kilo
  - customer: 250 gram aja
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 30000}
---
title: A weight between the steps is asked about
chat:
  - customer: mau granola 130 gram
  - reply: ['/Granola.*0[.,]05 kg/']
  - customer: 150 gram
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 18000}
---
title: Goods by weight without a weight
chat:
  - customer: I'd like 2 large cappuccinos and some granola
  - reply: ['/Granola.*0[.,]05 kg/']
  - customer: a quarter kilo
  - customer: I will pick it up
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, total: 96000}
---
title: Packets of goods by weight
chat:
  - customer: mau 2 bungkus granola
  - reply: ['/Granola.*0[.,]05 kg/']
  - customer: satu setengah kilo
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 180000}
---
title: A weight and a count without a comma
chat:
  - customer: 250 gram granola 2 croissant mentega
  - reply: ['Granola × 0,25 kg', Croissant Mentega × 2]
---
title: A weight that runs into the next item is asked about
chat:
  - customer: granola 250 gram croissant mentega 2
  - reply: [Croissant Mentega × 2, '/Granola.*0,05 kg/']
