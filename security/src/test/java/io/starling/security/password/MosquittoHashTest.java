package io.starling.security.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.security.model.PasswordRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MosquittoHashTest {

  /** Written by mosquitto_passwd 2.0.11. */
  @ParameterizedTest
  @CsvSource({
    "secret1,"
        + " $7$101$RwlG7O4R4inY/RpH$BerOkxkebshgohSCik5DSoDYY/oZmGZhDvDk0k2meVguf2UdPF3CDRdz/LftkEwXUelNrrhI8RREVv/APyngqw==",
    "secret2,"
        + " $6$1HXR3dzs+HpMHp8F$3o1fZMDK8lrPEoFjCLIdibR6ttKsqmbHwvsdsdN9b6Kbr83THqEUPIoq/I/YvrWFG56fLyLMuHGRc/u8JBQAHg==",
  })
  void verifiesOnlyItsPassword(String password, String hash) {
    PasswordRecord record = MosquittoHash.parse(hash);

    assertThat(Passwords.verify(password, record)).isTrue();
    assertThat(Passwords.verify(password + "x", record)).isFalse();
    assertThat(Passwords.verify("", record)).isFalse();
  }

  @Test
  void plainPasswordIsRefusedWithoutBeingShown() {
    assertThatThrownBy(() -> MosquittoHash.parse("hunter2"))
        .hasMessageContaining("mosquitto_passwd -U")
        .hasMessageNotContaining("hunter2");
  }
}
