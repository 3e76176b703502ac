# yaml-language-server: $schema=../schemas/realm.json
uri: delivery
event_history:
  - {uri: delivery.orders., match: prefix, durable: true}
