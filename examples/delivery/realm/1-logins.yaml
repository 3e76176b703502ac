# yaml-language-server: $schema=../schemas/realm.json
uri: delivery
sources:
  - {usernames: all, authmethod: password}
  - {usernames: all, authmethod: ticket}
groups:
  - {name: customers}
  - {name: services}
users:
  - {username: ada, password: open sesame, groups: [customers]}
  - {username: bob, password: open sesame, groups: [customers]}
  - {username: backend, password: open sesame, groups: [services]}
grants:
  - roles: [services]
    permissions: [wamp.register, wamp.call, wamp.publish, wamp.subscribe]
    resources: [{uri: delivery., match: prefix}]
  - roles: [customers]
    permissions: [wamp.call]
    resources: [{uri: delivery.menu}, {uri: delivery.place_order}, {uri: delivery.find_orders}]
  - roles: [customers]
    permissions: [wamp.subscribe]
    resources: [{uri: 'delivery.orders.{authid}.', match: prefix}]
  - roles: [customers]
    permissions: [starling.presence.join, starling.presence.watch]
    resources: [{uri: delivery.visitors}]
  - roles: [customers]
    permissions: [wamp.call, starling.issue]
    resources: [{uri: starling.ticket., match: prefix}]
