# Lets the buyer start shipments as tasks.
name: shipments
uri: market.carrier.ship
durable: true
