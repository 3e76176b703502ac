package io.starling.transport;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate and its keys. It can issue certificates, and revoke them. */
record TestIdentity(X509Certificate certificate, KeyPair keys) {

  private static final AtomicLong SERIALS = new AtomicLong();

  static TestIdentity root(String name) throws Exception {
    return create(name, null, true, inDays(2));
  }

  TestIdentity issueAuthority(String name) throws Exception {
    return create(name, this, true, inDays(2));
  }

  TestIdentity issue(String name) throws Exception {
    return create(name, this, false, inDays(2));
  }

  TestIdentity issueUntil(String name, Instant end) throws Exception {
    return create(name, this, false, Date.from(end));
  }

  private static TestIdentity create(
      String name, @Nullable TestIdentity issuer, boolean isAuthority, Date end) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair keys = generator.generateKeyPair();
    X500Principal subject = new X500Principal("CN=" + name);
    var builder =
        new JcaX509v3CertificateBuilder(
                issuer == null ? subject : issuer.certificate.getSubjectX500Principal(),
                BigInteger.valueOf(SERIALS.incrementAndGet()),
                inDays(-2),
                end,
                subject,
                keys.getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
    ContentSigner signer = signerOf(issuer == null ? keys : issuer.keys);
    return new TestIdentity(
        new JcaX509CertificateConverter().getCertificate(builder.build(signer)), keys);
  }

  /** Returns a list whose next update was due yesterday. */
  X509CRL revoke(TestIdentity... revoked) throws Exception {
    return revoke(2, 0, revoked);
  }

  /** Returns an overdue list of some age, with a CRL number unless that is 0. */
  X509CRL revoke(int ageDays, int number, TestIdentity... revoked) throws Exception {
    X509v2CRLBuilder list = new JcaX509v2CRLBuilder(certificate, inDays(-ageDays));
    if (number > 0) {
      list.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(number)));
    }
    list.setNextUpdate(inDays(-1));
    for (TestIdentity each : revoked) {
      list.addCRLEntry(each.certificate.getSerialNumber(), inDays(-2), CRLReason.keyCompromise);
    }
    return new JcaX509CRLConverter().getCRL(list.build(signerOf(keys)));
  }

  static String pem(Object... blocks) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      for (Object block : blocks) {
        writer.writeObject(block);
      }
    }
    return text.toString();
  }

  private static ContentSigner signerOf(KeyPair keys) throws Exception {
    return new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
  }

  private static Date inDays(int days) {
    return Date.from(Instant.now().plus(Duration.ofDays(days)));
  }
}
