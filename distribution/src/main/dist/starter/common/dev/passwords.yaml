# For development only. Never apply this file in production.
uri: app
users:
  - {username: ada, password: open sesame}
  - {username: bob, password: open sesame} # @NO_ACCOUNTS@
  # From `starling user secret`. Unlike a password, it still works after a stranger's wrong guesses.
  - {username: service, password: sds_UoCSmE4llBLsKtAs863hMgWKkXI0}
  - {username: accounts, password: sds_XptgpMVcURnivhJuQH9lFLZg0Ri1} # @ACCOUNTS@
