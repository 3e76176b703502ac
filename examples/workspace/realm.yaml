uri: workspace
sources:
  - {usernames: all, authmethod: password}
  - {usernames: all, authmethod: ticket}
groups:
  - {name: people}
users: # These passwords are for this machine only.
  - {username: ada, password: open sesame, groups: [people]}
  - {username: bob, password: open sesame, groups: [people]}
  - {username: eve, password: open sesame, groups: [people]}
  - {username: service, password: open sesame}
  - {username: database}

grants:
  - {roles: [people], permissions: [wamp.call], uri: workspace., match: prefix}
  - {roles: [people], permissions: [wamp.subscribe], uri: 'users.{authid}.', match: prefix}
  - {roles: [people], permissions: [wamp.call, starling.issue], uri: starling.ticket., match: prefix}
  - {roles: [service], permissions: [wamp.register], uri: workspace., match: prefix}
  - {roles: [service], permissions: [wamp.register], uri: access.authorize}
  - {roles: [service], permissions: [wamp.register], uri: access.review}
  - {roles: [service], permissions: [wamp.call], uri: starling.session.reauthorize}
  - {roles: [database], permissions: [wamp.publish], uri: rooms., match: prefix}
  - {roles: [database], permissions: [wamp.publish], uri: users., match: prefix}
  - {roles: [database], permissions: [wamp.call], uri: access.review}

dynamic_authorizers:
  - {roles: [people], procedure: access.authorize}

event_history:
  - {uri: rooms...chat, match: wildcard, durable: true, time: 365d}

policies:
  - {name: wait-for-service, uri: workspace., match: prefix, wait: 60s}
  - {name: summaries, uri: workspace.summarize, durable: true}
  - {name: reviews, uri: access.review, durable: true, tasks: {attempts: 1000}}
