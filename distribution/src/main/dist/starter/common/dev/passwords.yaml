# For development only. Never apply this file in production.
uri: app
users:
  - {username: ada, password: open sesame}
  - {username: bob, password: open sesame}
  # From `starling user secret`. Unlike a password, it still works after a stranger's wrong guesses.
  - {username: service, password: sds_UoCSmE4llBLsKtAs863hMgWKkXI0}
