package io.starling.client;

import java.nio.file.Path;

/**
 * A client certificate for mutual TLS. The files are read again for each connection, so a renewed
 * certificate is used when the client reconnects.
 *
 * @param pemFile the certificate, followed by any intermediate certificates, in PEM format
 * @param keyFile its unencrypted RSA, EC or Ed25519 key, in PKCS #8 or traditional PEM format
 */
public record ClientCertificate(Path pemFile, Path keyFile) {}
