package io.starling.administration.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminAct;
import io.starling.administration.TestCall;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusalsTest {

  @TempDir private Path directory;
  private final List<Runnable> later = new ArrayList<>();
  private long now;
  private AuditLog log;
  private AuditWitness witness;

  @BeforeEach
  void open() throws IOException {
    log = AuditLog.open(directory, 1 << 20, Duration.ZERO, InstantSource.system());
    witness =
        new AuditWitness(log, Uri.of("master"), true, () -> now, (_, task) -> later.add(task));
  }

  @AfterEach
  void close() throws IOException {
    log.close();
  }

  private void see(int times, @Nullable String error) {
    for (int i = 0; i < times; i++) {
      TestCall call = new TestCall("com.shop", "ann", "starling.user.delete", Map.of(), "root");
      assertThat(
              witness.saw(
                  new AdminAct(
                      call,
                      "user.delete",
                      call.realm(),
                      "root",
                      Map.of(),
                      null,
                      null,
                      null,
                      error)))
          .isTrue();
    }
  }

  private List<String> lines() throws IOException {
    return Files.readAllLines(AuditFiles.of(directory).getFirst());
  }

  @Test
  void failedChangesHaveAHundredLinesAMinute() throws IOException {
    see(5_000, "not_found");
    see(3, null);
    assertThat(lines()).as("what was done is on record in any case").hasSize(103);

    assertThat(later).hasSize(1);
    later.removeFirst().run();
    assertThat(lines()).hasSize(104);
    assertThat(lines().getLast()).contains("\"procedure\":\"refused\",\"number\":4900,");

    now += Duration.ofMinutes(1).toNanos();
    see(150, "not_found");
    assertThat(lines()).hasSize(204);
    witness.close();
    assertThat(lines().getLast()).contains("\"number\":50,");
    later.removeFirst().run();
    assertThat(lines()).hasSize(205);
    assertThat(AuditVerification.of(directory).problem()).isNull();
  }

  private void deny(String realm, String user, int procedures) {
    TestCall call = new TestCall(realm, user, "starling.ping", Map.of());
    AdminAct.Caller caller =
        new AdminAct.Caller(call.realm(), call.principal(), call.session(), call.origin());
    for (int i = 0; i < procedures; i++) {
      witness.sawDenial(caller, Uri.of("starling.p" + i));
    }
  }

  @Test
  void aRepeatedDenialHasOneLineAnHourAndHidesNoOtherCall() throws IOException {
    see(5_000, "not_authorized");
    now += Duration.ofMinutes(59).toNanos();
    see(1, "not_authorized");
    see(1, "not_found");
    deny("com.shop", "ann", 1);
    assertThat(lines()).as("an event loop writes nothing").hasSize(2);

    later.forEach(Runnable::run);
    assertThat(lines()).hasSize(4).anyMatch(line -> line.contains("\"number\":5000,"));

    now += Duration.ofMinutes(1).toNanos();
    see(2, "not_authorized");
    assertThat(lines()).hasSize(5);
  }

  @Test
  void denialsAreLimitedPerUserRealmAndNodeAndTenantsCannotHideTheMasterRealms()
      throws IOException {
    for (String realm : List.of("a", "b", "c", "d", "e", "master")) {
      for (int user = 0; user < 5; user++) {
        deny(realm, realm + "-" + user, 20);
      }
    }
    witness.close();

    List<String> lines = lines();
    assertThat(List.of("a-0", "a-", "d-", "e-", "master-"))
        .map(user -> lines.stream().filter(line -> line.contains("\"authid\":\"" + user)).count())
        .containsExactly(10L, 30L, 10L, 0L, 30L);
    assertThat(lines).hasSize(131).last().asString().contains("\"number\":470,");
    assertThat(AuditVerification.of(directory).problem()).isNull();
  }

  @Test
  void longNamesDoNotMakeLongLines() throws IOException {
    String name = "x".repeat(50_000);
    TestCall call = new TestCall("com.shop", name, "starling.user.delete", Map.of(), name);

    witness.saw(
        new AdminAct(
            call, "user.delete", call.realm(), name, Map.of(), null, null, null, "not_found"));
    deny("com.shop", name, 1);
    witness.close();

    assertThat(lines()).hasSize(2).allMatch(line -> line.length() < 1_200);
  }
}
