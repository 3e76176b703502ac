package io.starling.transport.tls;

import java.math.BigInteger;
import java.security.cert.CRLReason;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.jspecify.annotations.Nullable;

/** A certificate revocation list, and the trusted authority that has signed it. */
record RevocationList(X509CRL crl, X509Certificate signer) {

  X500Principal issuer() {
    return crl.getIssuerX500Principal();
  }

  boolean revokes(X509Certificate certificate) {
    X509CRLEntry entry = crl.getRevokedCertificate(certificate);
    return entry != null && entry.getRevocationReason() != CRLReason.REMOVE_FROM_CRL;
  }

  boolean isOverdue(Instant now) {
    return crl.getNextUpdate() != null && crl.getNextUpdate().toInstant().isBefore(now);
  }

  /**
   * Returns whether this list covers the same certificates as another, and is not older. CRL
   * numbers decide if both lists have one (RFC 5280, 5.2.3), and otherwise the dates of issue.
   */
  boolean canReplace(RevocationList other) {
    if (!issuer().equals(other.issuer())
        || !signer.getPublicKey().equals(other.signer.getPublicKey())
        || !Arrays.equals(scope(), other.scope())) {
      return false;
    }
    BigInteger own = number();
    BigInteger others = other.number();
    if (own != null && others != null && !own.equals(others)) {
      return own.compareTo(others) > 0;
    }
    return !issued().isBefore(other.issued());
  }

  private Instant issued() {
    return crl.getThisUpdate().toInstant();
  }

  private byte @Nullable [] scope() {
    return crl.getExtensionValue(Extension.issuingDistributionPoint.getId());
  }

  private @Nullable BigInteger number() {
    byte[] value = crl.getExtensionValue(Extension.cRLNumber.getId());
    return value == null
        ? null
        : ASN1Integer.getInstance(ASN1OctetString.getInstance(value).getOctets()).getValue();
  }

  @Override
  public String toString() {
    BigInteger number = number();
    return (number == null ? "the list" : "list " + number)
        + " of "
        + issuer()
        + " from "
        + issued();
  }
}
