# Who can log in, what they can do, and how tasks are retried. Nothing is allowed without a grant.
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
  - {username: database} # The outbox runs as this user.
grants:
  - {roles: [services], permissions: [wamp.register], uri: app., match: prefix}
  - {roles: [database], permissions: [wamp.publish], uri: app.messages., match: prefix}
  - {roles: [database], permissions: [wamp.call], uri: app.send_mail}
  - {roles: [people], permissions: [wamp.call], uri: app.post}
  - {roles: [people], permissions: [wamp.subscribe], uri: app.messages., match: prefix}
  - {roles: [people], permissions: [starling.presence.join, starling.presence.watch], uri: app.online}
  # A ticket keeps a login across reloads.
  - {roles: [people], permissions: [wamp.call, starling.issue], uri: starling.ticket., match: prefix}
policies:
  - {name: wait-for-service, uri: app., match: prefix, wait: 60s}
  - name: mail
    uri: app.send_mail
    durable: true
    tasks:
      retry_errors: true
      attempts: 10
      backoff: [1s, 10s, 1m, 10m]
      timeout: 2m # Retries an attempt that hangs.
      keep: 7d # A mail that fails on Friday can still be retried on Monday.
validations:
  - {mode: enforce}
