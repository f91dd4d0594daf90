# Selling chats in English. They are model-written, and their endings are model-labelled.
title: Everything in one message
shop: corner
wishes:
  - says: Hi! 2 croissants and 1 sourdough loaf please, I'll pick them up
    wants: {lines: {CRO: 2, SOU: 1}, total: 91000}
---
title: The address comes later
shop: corner
wishes:
  - says: [I'd like one carrot cake, "deliver to 25 Mertasari Street, Sanur please"]
    restates: 1 carrot cake, delivered to 25 Mertasari Street, Sanur
    wants: {lines: {CAR: 1}, total: 58000, address: Mertasari}
    agrees: yes please
---
title: A weight in grams
shop: corner
wishes:
  - says: 250 grams of cheddar, for pick-up
    wants: {lines: {CHE: 0.25}, total: 50000}
---
title: A tray and loose pieces
shop: corner
wishes:
  - says: One tray of eggs plus 6 single eggs. I'll collect them
    wants: {lines: {EGG-TRAY: 1, EGG: 6}, total: 93000}
---
title: A size and an option
shop: corner
wishes:
  - says: [2 lattes with oat milk please, "both large, I'll pick them up"]
    restates: 2 large lattes with oat milk, for pick-up
    wants: {lines: {LAT-L + Oat Milk: 2}, total: 84000}
---
title: A change before the yes
shop: corner
wishes:
  - says: ["3 croissants and a carrot cake, for pick-up", "make it 2 croissants, and no cake"]
    restates: only 2 croissants, for pick-up
    wants: {lines: {CRO: 2}, total: 36000}
---
title: An addition after an unpaid order
shop: corner
wishes:
  - says: 1 sourdough loaf, delivered to 8 Pungutan Street, Sanur
    wants: {lines: {SOU: 1}, total: 65000, address: Pungutan}
  - says: oh, please add 2 croissants to that
    restates: one order with 1 sourdough loaf and 2 croissants, to 8 Pungutan Street, Sanur
    wants: {lines: {SOU: 1, CRO: 2}, total: 101000, address: Pungutan}
---
title: A cancellation
shop: corner
wishes:
  - says: 4 croissants for pick-up please
    wants: {lines: {CRO: 4}, total: 72000}
  - says: Sorry, my plans have changed. Please cancel my order
---
title: Not yet
shop: corner
wishes:
  - says: 2 carrot cakes, I'd pick them up
    wants: {lines: {CAR: 2}, total: 96000}
    hesitates: hold on, I have to ask my husband first
---
title: Haggling, then the list price
shop: corner
wishes:
  - says: [Is 55k your best price for the sourdough?, "ok, 2 loaves at the normal price then, for pick-up"]
    restates: 2 sourdough loaves at the normal price, for pick-up
    wants: {lines: {SOU: 2}, total: 110000}
---
title: Sold out, so something else
shop: corner
wishes:
  - says: [Can I get a banana bread?, "then 1 carrot cake instead, I'll pick it up"]
    restates: only 1 carrot cake, for pick-up
    wants: {lines: {CAR: 1}, total: 48000}
---
title: Just asking
shop: corner
wishes:
  - says: [How much is a large latte?, And what does delivery cost?, "thanks, maybe another day"]
---
title: Pick-up instead, after the order
shop: corner
wishes:
  - says: 3 croissants, delivered to 8 Pungutan Street, Sanur
    wants: {lines: {CRO: 3}, total: 64000, address: Pungutan}
  - says: Actually, no need to deliver. I'll pick that order up
    wants: {lines: {CRO: 3}, total: 54000}
