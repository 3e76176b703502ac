# For development only. Never apply this file in production.
uri: app
users:
  - {username: ada, password: open sesame}
  - {username: bob, password: open sesame}
  - {username: service, password: open sesame}
