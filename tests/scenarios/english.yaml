title: A whole order in English
chat:
  - customer: Hi! Can I get two butter croissants and one large cappuccino?
  - reply: [Croissant Mentega, Cappuccino]
  - customer: that's all, I'll pick it up
  - reply: ["Reply *YES*"]
  - customer: yes please
ends:
  orders:
    - {status: confirmed, lines: {RP-CRO: 2, KP-CAP-L: 1}, total: 81000, delivery: pick_up}
---
title: Changes in English
chat:
  - customer: I'd like 3 potato donuts and a cinnamon roll
  - customer: make it 2 donuts
  - customer: actually remove the cinnamon roll
  - customer: deliver to 25 Dago Street, Bandung please
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}, total: 20000, address: 25 Dago Street}
---
title: Both languages in one order
chat:
  - customer: hi kak, mau order 1 iced americano large sama 2 banana bread slice ya
  - customer: pickup aja, thanks
  - customer: yes
ends:
  orders:
    - {status: confirmed, lines: {KD-AME-L: 1, KU-BAN-S: 2}}
---
title: Just looking, in English
chat:
  - customer: hello, what cakes do you have?
  - customer: how much is the tiramisu?
  - reply: [Rp40.000]
  - customer: thanks, maybe later
ends:
  orders: []
---
title: The delivery fee and the first suggestions are fit for a visitor
chat:
  - customer: how much is delivery?
  - reply: [Delivery is free]
  - customer: which one do you recommend?
  - reply: ['/1\. \*Arabika/']
  - customer: kak, ongkirnya berapa ya?
  - reply: [Ongkir]
  - reply_lacks: [Delivery is free]
ends:
  orders: []
