# Configuration of the Starling node of this machine. /usr/share/doc/starling/starling.yaml has every key with its default.
#
#   starling config check /etc/starling/starling.yaml    says whether this file is right
#   systemctl reload starling                            takes up realms, log settings and certificates
#   systemctl restart starling                           takes up the rest

listeners:
  http:
    # 0.0.0.0:18080 lets other machines in.
    bind: 127.0.0.1:18080

# The realms that clients can join. Without one no client gets in. This one is open to all programs on the machine:
#
#   realms: [{uri: realm1, security_enabled: false}]
realms: []
