package io.starling.transport.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The certificates that a listener uses now.
 *
 * @param authorities the CAs for client certificates
 * @param problem why the listener does not use the current content of its files; null if it does
 */
public record ServedTls(
    X509Certificate certificate, List<X509Certificate> authorities, @Nullable String problem) {}
