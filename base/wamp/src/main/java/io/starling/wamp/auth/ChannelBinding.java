package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A TLS channel binding (RFC 5056): bytes that both ends of a connection compute and compare. A man
 * in the middle has two connections, whose bytes differ. Immutable.
 *
 * <p>{@code tls-unique} is not supported, because Java does not expose it and TLS 1.3 lacks it.
 */
public final class ChannelBinding {

  /** Keying material that is unique to one connection (RFC 9266); TLS 1.3 only. */
  public static final String TLS_EXPORTER = "tls-exporter";

  /** A digest of the router's certificate (RFC 5929, section 4): the same for all connections. */
  public static final String TLS_SERVER_END_POINT = "tls-server-end-point";

  /** The supported types. */
  public static final List<String> TYPES = List.of(TLS_EXPORTER, TLS_SERVER_END_POINT);

  /** The length of a {@link #TLS_EXPORTER} binding. */
  public static final int EXPORTER_BYTES = 32;

  private static final String EXPORTER_LABEL = "EXPORTER-Channel-Binding";
  private static final byte[] NOTHING = {};

  /** Null before Java 25, which added the exporter API. */
  private static final @Nullable MethodHandle EXPORT = export();

  private final String type;
  private final byte[] octets;

  /** Creates a binding of any type, and copies the bytes. */
  public ChannelBinding(String type, byte[] octets) {
    this.type = type;
    this.octets = octets.clone();
  }

  /**
   * Returns a connection's binding on the client side.
   *
   * @param session the TLS session, after its handshake
   * @return null if the connection has no binding of this type
   */
  public static @Nullable ChannelBinding ofClient(String type, SSLSession session) {
    try {
      return switch (type) {
        case TLS_EXPORTER -> exporter(session);
        case TLS_SERVER_END_POINT -> serverEndPoint(session.getPeerCertificates());
        default -> null;
      };
    } catch (SSLException ignored) {
      return null;
    }
  }

  /** Returns a connection's binding on the router side, or null if it has none of this type. */
  public static @Nullable ChannelBinding ofRouter(String type, SSLSession session) {
    return switch (type) {
      case TLS_EXPORTER -> exporter(session);
      case TLS_SERVER_END_POINT -> serverEndPoint(session.getLocalCertificates());
      default -> null;
    };
  }

  /**
   * Excludes TLS 1.2, although it has exporters. In Java, connections that resume a TLS 1.2 session
   * share it, and so all get the exporter of the latest connection.
   */
  private static @Nullable ChannelBinding exporter(SSLSession session) {
    if (EXPORT == null
        || !(session instanceof ExtendedSSLSession able)
        || !session.getProtocol().equals("TLSv1.3")) {
      return null;
    }
    try {
      byte[] material = (byte[]) EXPORT.invokeExact(able, EXPORTER_LABEL, NOTHING, EXPORTER_BYTES);
      return new ChannelBinding(TLS_EXPORTER, material);
    } catch (SSLException | UnsupportedOperationException | IllegalStateException ignored) {
      return null; // The TLS provider has no exporter, as in netty-tcnative's BoringSSL.
    } catch (RuntimeException | Error bug) {
      throw bug;
    } catch (Throwable impossible) {
      throw new IllegalStateException("the method has no other exceptions", impossible);
    }
  }

  private static @Nullable MethodHandle export() {
    try {
      return MethodHandles.publicLookup()
          .findVirtual(
              ExtendedSSLSession.class,
              "exportKeyingMaterialData",
              MethodType.methodType(byte[].class, String.class, byte[].class, int.class));
    } catch (NoSuchMethodException | IllegalAccessException ignored) {
      return null;
    }
  }

  private static @Nullable ChannelBinding serverEndPoint(Certificate @Nullable [] certificates) {
    if (certificates == null
        || certificates.length == 0
        || !(certificates[0] instanceof X509Certificate certificate)) {
      return null;
    }
    String digest = digestOf(certificate.getSigAlgName());
    try {
      return digest == null
          ? null
          : new ChannelBinding(
              TLS_SERVER_END_POINT,
              MessageDigest.getInstance(digest).digest(certificate.getEncoded()));
    } catch (GeneralSecurityException ignored) {
      return null;
    }
  }

  /** Returns the signature's hash algorithm, at least SHA-256, or null if it names no known one. */
  private static @Nullable String digestOf(String algorithm) {
    int with = algorithm.toUpperCase(Locale.ROOT).indexOf("WITH");
    return switch (with < 0 ? "" : algorithm.substring(0, with).toUpperCase(Locale.ROOT)) {
      case "MD5", "SHA1", "SHA256" -> "SHA-256";
      case "SHA384" -> "SHA-384";
      case "SHA512" -> "SHA-512";
      default -> null;
    };
  }

  /** Returns the name of the type. */
  public String type() {
    return type;
  }

  /** Returns a copy of the octets. */
  public byte[] octets() {
    return octets.clone();
  }

  /**
   * Binds a {@code cryptosign} challenge to the connection, by XOR with the binding's bytes.
   *
   * @throws IllegalArgumentException if their lengths differ
   */
  public byte[] bind(byte[] challenge) {
    if (challenge.length != octets.length) {
      throw new IllegalArgumentException(
          "the challenge has "
              + challenge.length
              + " bytes, but the channel binding has "
              + octets.length);
    }
    byte[] bound = challenge.clone();
    for (int i = 0; i < bound.length; i++) {
      bound[i] ^= octets[i];
    }
    return bound;
  }

  /** Returns SCRAM's {@code cbind-input} (RFC 5802, section 7). */
  byte[] scramInput() {
    byte[] head = ("p=" + type + ",,").getBytes(US_ASCII);
    byte[] input = new byte[head.length + octets.length];
    System.arraycopy(head, 0, input, 0, head.length);
    System.arraycopy(octets, 0, input, head.length, octets.length);
    return input;
  }

  /** Omits the bytes. */
  @Override
  public String toString() {
    return type;
  }
}
