# Who can log in, what they can do, and how tasks are retried. Nothing is allowed without a grant.
uri: app
authmethods: [oauth2, password]
oauth2_issuers: # Customers are not users of the realm. They log in with the account server's tokens.
  - issuer: accounts
    audiences: [starling]
    # dev/accounts.ts and deploy/up.sh replace this host and port with those of their account server.
    jwks_uri: http://127.0.0.1:5373/api/auth/jwks
    groups_claim: roles
    role_mapping: {customer: people}
sources:
  - {usernames: all, authmethod: oauth2}
  - {usernames: all, authmethod: password}
limits: {sessions_per_user: 50, subscriptions_per_user: 1000, payload_size: 64KiB}
groups: # Groups whose names start with team- are kept even if they are not listed here.
  - {name: people}
  - {name: services}
users: # Unlisted users are kept. The passwords on this machine are in dev/passwords.yaml.
  - {username: accounts}
  - {username: ada, groups: [people]} # For commands and tests on this machine.
  - {username: service, groups: [services]}
  - {username: database} # The outbox runs as this user.
grants:
  - {roles: [accounts], permissions: [wamp.call], uri: wamp.session.kill_by_authid}
  - {roles: [services], permissions: [wamp.register], uri: app., match: prefix}
  - {roles: [database], permissions: [wamp.publish], uri: app.messages., match: prefix}
  - {roles: [database], permissions: [wamp.call], uri: app.send_mail}
  - {roles: [people], permissions: [wamp.call], uri: app.post}
  - {roles: [people], permissions: [wamp.subscribe], uri: app.messages., match: prefix}
  - {roles: [people], permissions: [starling.presence.join, starling.presence.watch], uri: app.online}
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
