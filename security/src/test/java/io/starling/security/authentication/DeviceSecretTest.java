package io.starling.security.authentication;

import static io.starling.security.authentication.Logins.PASSWORD;
import static io.starling.security.authentication.Logins.REALM;
import static io.starling.security.authentication.Logins.accepted;
import static io.starling.security.authentication.Logins.answer;
import static io.starling.security.authentication.Logins.denied;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authenticator.Step;
import io.starling.security.authentication.Logins.Client;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.User;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.wamp.auth.DeviceSecret;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceSecretTest {

  private static final String DENIED = "wamp.error.authentication_denied";
  private static final String LOCKED = "wamp.error.authentication_failed";
  private static final String GATEWAY = "192.0.2.1";

  private final SecureRandom random = new SecureRandom();
  private final String secret = DeviceSecret.generate(random);

  @AutoClose
  private final Logins logins =
      new Logins(
          LockoutSettings.DEFAULT, AuthMethod.PASSWORD, AuthMethod.TICKET, AuthMethod.WAMPCRA);

  private final User fleet = addDevice("fleet");

  private User addDevice(String name) {
    User user =
        User.of(name)
            .withPasswords(
                new Passwords(PasswordSettings.DEFAULT).make(secret, List.of(AuthMethod.PASSWORD)));
    logins.directory.putUser(REALM, user);
    return user;
  }

  private Step logIn(String user, String method, String password) {
    return answer(logins.challenge(Client.of(user, method).from(GATEWAY)), password);
  }

  @Test
  void formatIsStableAndHasAChecksum() {
    assertThat(secret).hasSize(32).matches(DeviceSecret::isOne);
    assertThat(DeviceSecret.isOne("sds_Example0Example0ExamplMYodI3")).isTrue();
    assertThat(DeviceSecret.isOne("sds_" + "x".repeat(28))).isFalse();
  }

  @Test
  void onlyLookalikesGetAWarning() {
    assertThat(DeviceSecret.warningAbout(DeviceSecret.generate())).isEmpty();
    assertThat(DeviceSecret.warningAbout("open sesame")).isEmpty();
    assertThat(DeviceSecret.warningAbout("sds_" + "x".repeat(28)).orElseThrow())
        .contains("lacks the checksum")
        .doesNotContain("xxx");
    assertThat(DeviceSecret.warningAbout(secret + " ").orElseThrow()).contains("lacks the format");
  }

  @Test
  void secretIsCheckedWithoutTheHashingThreadsAndIsNeverUpgraded() {
    List<Step> steps = new ArrayList<>();
    Thread caller = Thread.currentThread();

    logins
        .challenge(Client.of("fleet", "password"))
        .answer()
        .judge(
            secret,
            Map.of(),
            step -> {
              assertThat(Thread.currentThread()).isSameAs(caller);
              steps.add(step);
            });

    assertThat(accepted(steps.getFirst()).authid()).isEqualTo("fleet");
    assertThat(logins.realm().user("fleet")).isEqualTo(fleet);
  }

  @ParameterizedTest
  @ValueSource(strings = {"password", "ticket"})
  void oldSecretLocksOutNeitherTheFleetNorPeopleAtItsAddress(String method) {
    logins.addUser("ann");
    String old = DeviceSecret.generate(random);

    for (int i = 0; i < 200; i++) {
      assertThat(denied(logIn(i % 2 == 0 ? "fleet" : "deleted", method, old))).isEqualTo(DENIED);
    }

    accepted(logIn("fleet", method, secret));
    accepted(logIn("ann", method, PASSWORD));
  }

  @Test
  void secretWorksDuringALockOutAndDoesNotEndIt() {
    for (int i = 0; i < LockoutSettings.DEFAULT.failuresPerUserAndAddress(); i++) {
      assertThat(denied(logIn("fleet", "password", "an old password"))).isEqualTo(DENIED);
    }

    accepted(logIn("fleet", "password", secret));

    assertThat(denied(logIn("fleet", "password", "an old password"))).isEqualTo(LOCKED);
  }

  @Test
  void secretOfADisabledUserOrAnotherUserIsRefused() {
    logins.addUser("ann");
    logins.directory.putUser(REALM, fleet.withEnabled(false));

    assertThat(denied(logIn("fleet", "password", secret))).isEqualTo(DENIED);
    assertThat(denied(logIn("ann", "password", secret))).isEqualTo(DENIED);
  }

  @Test
  void challengesRevealNeitherDevicesNorTheFewPeopleAmongThem() {
    for (int i = 0; i < 300; i++) {
      addDevice("device" + i);
    }
    logins.addUser("ann");

    assertThat(List.of("ann", "fleet", "unknown"))
        .map(name -> logins.challenge(Client.of(name, "wampcra")).extra().get("iterations"))
        .containsOnly(10);
  }
}
