uri: fleet
sources:
  - {usernames: all, authmethod: password}
  - {usernames: all, authmethod: ticket}
groups: [{name: customers}, {name: devices}]
users: # These passwords are for this machine only.
  - {username: ada, password: open sesame, groups: [customers]}
  - {username: bob, password: open sesame, groups: [customers]}
  - {username: service}

grants:
  - {roles: [devices], permissions: [starling.presence.join], uri: 'devices.{authid}'}
  - {roles: [devices], permissions: [wamp.publish], uri: 'devices.{authid}.status'}
  - {roles: [devices], permissions: [wamp.register], uri: 'devices.{authid}.stop'}
  - {roles: [devices], permissions: [wamp.subscribe], uri: 'devices.{authid}.commands'}
  - {roles: [devices], permissions: [wamp.publish], uri: 'devices.{authid}.replies'}

  - {roles: [customers], permissions: [wamp.subscribe], uri: 'owners.{authid}.', match: prefix}
  - {roles: [customers], permissions: [wamp.call], uri: fleet.provision}
  - {roles: [customers], permissions: [wamp.call], uri: fleet.revoke}
  - {roles: [customers], permissions: [wamp.call, starling.issue], uri: starling.ticket., match: prefix}

  - {roles: [service], permissions: [wamp.call], uri: starling.user.add}
  - {roles: [service], permissions: [wamp.call], uri: starling.user.delete}
  - {roles: [service], permissions: [wamp.register], uri: fleet., match: prefix}
  - {roles: [service], permissions: [wamp.register], uri: fleet.authorize}
  - {roles: [service], permissions: [wamp.publish, wamp.subscribe], uri: owners., match: prefix}
  - {roles: [service], permissions: [wamp.publish], uri: devices..status, match: wildcard}

dynamic_authorizers:
  - {roles: [customers], procedure: fleet.authorize}

policies:
  - {name: wait-for-device, uri: devices., match: prefix, wait: 10s}
