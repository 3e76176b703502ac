listeners:
  https:
    tls: {certificate: certificate.pem, key: key.pem}
  mqtt-tls:
    type: mqtt
    bind: 127.0.0.1:8883
    realm: fleet
    tls: {certificate: certificate.pem, key: key.pem}
