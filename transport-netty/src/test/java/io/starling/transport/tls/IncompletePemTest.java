package io.starling.transport.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class IncompletePemTest {

  @Test
  void aCutOffCertificateIsReportedAsIncomplete() {
    assertThatThrownBy(() -> Credentials.parseCertificates("-----BEGIN CERTIFICATE-----\nMIIB"))
        .hasMessageEndingWith("it is incomplete: its last PEM block has no END line");
  }
}
