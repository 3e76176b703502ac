package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.Condition;
import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CertificateConditionsTest {
  private final X509Certificate certificate;
  private final Instant end;
  private Instant now = Instant.EPOCH;

  CertificateConditionsTest() throws IOException {
    certificate = SelfSigned.make("CN=test", Duration.ofDays(100), List.of()).certificate();
    end = certificate.getNotAfter().toInstant();
  }

  @Test
  void aCertificateIsToldOfForTwoWeeksBeforeItsEndAndThenAsEnded() {
    now = end.minus(Duration.ofDays(15));
    assertThat(wrong()).isEmpty();

    now = end.minus(Duration.ofDays(14));
    assertThat(wrong()).containsExactly("certificate_ends_soon");

    now = end;
    assertThat(wrong()).containsExactly("certificate_ended");
  }

  @Test
  void aRejectedRevocationListNamesItsListenerAndCause() {
    Condition condition =
        CertificateConditions.revocationLists(() -> Map.of("devices", "revoked.crl is damaged"));

    assertThat(condition.wrong().get().get("listeners.devices.tls"))
        .startsWith("revoked.crl is damaged; the previous list stays in use");
  }

  private List<String> wrong() {
    return new CertificateConditions(() -> Map.of("listeners.https.tls", certificate), () -> now)
        .all().stream()
            .filter(condition -> condition.wrong().get().containsKey("listeners.https.tls"))
            .map(Condition::name)
            .toList();
  }
}
