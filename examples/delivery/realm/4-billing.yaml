# yaml-language-server: $schema=../schemas/realm.json
uri: delivery
event_history:
  - {uri: delivery.unpaid, durable: true}
consumers:
  - name: billing
    topic: delivery.orders..placed
    match: wildcard
    procedure: delivery.charge
    start: earliest
    attempts: 4
    backoff: [1s]
    dead_letter: delivery.unpaid
