# Who can log in, what they can do, and which events are stored. Nothing is allowed without a grant.
uri: app
sources:
  - {usernames: all, authmethod: password}
  - {usernames: all, authmethod: ticket}
limits: {sessions_per_user: 50, subscriptions_per_user: 1000, payload_size: 64KiB}
groups: # Groups whose names start with team- are kept even if they are not listed here.
  - {name: people}
  - {name: services}
users: # Unlisted users are kept. The passwords on this machine are in dev/passwords.yaml.
  - {username: ada, groups: [people]}
  - {username: bob, groups: [people]}
  - {username: service, groups: [services]}
grants:
  - {roles: [services], permissions: [wamp.register, wamp.publish], uri: app., match: prefix}
  - {roles: [people], permissions: [wamp.call], uri: app.post}
  - {roles: [people], permissions: [wamp.subscribe], uri: app.messages}
  - {roles: [people], permissions: [starling.presence.join, starling.presence.watch], uri: app.online}
  # A ticket keeps a login across reloads.
  - {roles: [people], permissions: [wamp.call, starling.issue], uri: starling.ticket., match: prefix}
event_history:
  - {uri: app.messages, durable: true, time: 30d}
policies:
  - {name: wait-for-service, uri: app., match: prefix, wait: 60s}
validations:
  - {mode: enforce}
