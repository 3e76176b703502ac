package io.starling.transport.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The client certificates that a listener accepts: those of its authorities, unless a revocation
 * list names them or one of their issuers.
 *
 * <p>Java's own revocation check is not used, because it refuses every client once a list is
 * overdue, and every client of an authority that has no list.
 *
 * <p>Threads: immutable.
 */
public final class ClientTrust {

  private final List<X509Certificate> authorities;
  private final List<RevocationList> lists;

  /** Needed because a client's chain can omit an authority that the listener trusts. */
  private final Set<X500Principal> revokedAuthorities = new HashSet<>();

  private ClientTrust(List<X509Certificate> authorities, List<RevocationList> lists) {
    this.authorities = authorities;
    this.lists = lists;
    int known;
    do {
      known = revokedAuthorities.size();
      for (X509Certificate authority : authorities) {
        if (authority.getBasicConstraints() >= 0 && isRevoked(authority)) {
          revokedAuthorities.add(authority.getSubjectX500Principal());
        }
      }
    } while (revokedAuthorities.size() > known);
  }

  /**
   * Reads the authorities and their revocation lists.
   *
   * @param revocations a file with one or more lists; null for none
   * @throws IOException if a file cannot be used, or none of the authorities has signed a list
   */
  public static ClientTrust read(Path authorities, @Nullable Path revocations) throws IOException {
    List<X509Certificate> trusted = Credentials.authorities(authorities);
    List<X509CRL> found =
        revocations == null ? List.of() : PemFile.read(revocations).revocationLists();
    List<RevocationList> lists = new ArrayList<>();
    for (X509CRL list : found) {
      X509Certificate signer =
          trusted.stream().filter(it -> hasSigned(it, list)).findFirst().orElse(null);
      if (signer == null) {
        throw new IOException(
            revocations
                + " has a revocation list from "
                + list.getIssuerX500Principal()
                + " that no certificate authority in "
                + authorities
                + " has signed; add the issuer's certificate to that file");
      }
      lists.add(new RevocationList(list, signer));
    }
    return new ClientTrust(trusted, lists);
  }

  /** Returns the lists of still trusted authorities that {@code next} lacks or has outdated. */
  List<RevocationList> listsLostIn(ClientTrust next) {
    return lists.stream()
        .filter(own -> next.lists.stream().noneMatch(list -> list.canReplace(own)))
        .filter(own -> next.authorities.stream().anyMatch(it -> hasSigned(it, own.crl())))
        .toList();
  }

  /** Returns a copy with additional lists. */
  ClientTrust with(List<RevocationList> more) {
    return new ClientTrust(authorities, Stream.concat(lists.stream(), more.stream()).toList());
  }

  private static boolean hasSigned(X509Certificate authority, X509CRL list) {
    try {
      list.verify(authority.getPublicKey());
      return authority.getSubjectX500Principal().equals(list.getIssuerX500Principal());
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }

  /** Returns whether any certificate of a client's chain is revoked. */
  boolean revokes(Certificate[] chain) {
    return Arrays.stream(chain).anyMatch(it -> it instanceof X509Certificate x && isRevoked(x));
  }

  private boolean isRevoked(X509Certificate certificate) {
    return lists.stream().anyMatch(list -> list.revokes(certificate))
        || revokedAuthorities.contains(certificate.getIssuerX500Principal());
  }

  /** Returns the issuers of the lists that should have been replaced by now. */
  List<X500Principal> overdueIssuers(Instant now) {
    return lists.stream().filter(it -> it.isOverdue(now)).map(RevocationList::issuer).toList();
  }

  public List<X509Certificate> authorities() {
    return authorities;
  }

  /**
   * Returns the trust manager for handshakes.
   *
   * @param resumptionRefused runs on an event loop when a session has outlived its certificate
   */
  public X509TrustManager trustManager(Runnable resumptionRefused)
      throws GeneralSecurityException, IOException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(Credentials.trustStore(authorities));
    return new ClientCertificateCheck(
        (X509ExtendedTrustManager) factory.getTrustManagers()[0], this, resumptionRefused);
  }
}
