# The configuration of each production node. compose.yaml adds the secrets and the page's origin.
cluster:
  name: app
  join: [node1, node2, node3]
listeners:
  http:
    realms: [app] # Keeps the administrators' realm off the internet.
    # Only the proxy and the service can reach this listener, on Docker's private network.
    trusted-proxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]
    forwarded-header: x-forwarded-for
  raw-tcp: {enabled: false}
limits:
  message-rate-per-address: 1000 # Per second. It also applies to each copy of the service.
  drain-timeout: 20s # On a busy machine, clients need this long to leave a stopping node without a failed call.
security: # @ACCOUNTS@
  oauth2: {allow-http: true} # The nodes fetch the account server's keys on Docker's private network. # @ACCOUNTS@
store:
  backups: /var/backups/starling
  backup-schedule: {every: 24h, offset: 3h, keep: 7}
realms: [] # up.sh applies realm.yaml.
