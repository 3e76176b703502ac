package io.starling.administration.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminAct;
import io.starling.administration.TestCall;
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
    witness = new AuditWitness(log, true, () -> now, later::add);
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
                  new AdminAct(call, "user.delete", call.realm(), "root", null, null, null, error)))
          .isTrue();
    }
  }

  private List<String> lines() throws IOException {
    return Files.readAllLines(AuditFiles.of(directory).getFirst());
  }

  @Test
  void anybodyCanCauseThemSoTheyHaveAHundredLinesAMinute() throws IOException {
    see(5_000, "not_authorized");
    see(3, null);
    assertThat(lines()).as("what was done is on record in any case").hasSize(103);

    assertThat(later).hasSize(1);
    later.removeFirst().run();
    assertThat(lines()).hasSize(104);
    assertThat(lines().getLast()).contains("\"procedure\":\"refused\",\"number\":4900,");

    now += Duration.ofMinutes(1).toNanos();
    see(150, "not_authorized");
    assertThat(lines()).hasSize(204);
    witness.close();
    assertThat(lines().getLast()).contains("\"number\":50,");
    later.removeFirst().run();
    assertThat(lines()).hasSize(205);
    assertThat(AuditVerification.of(directory).problem()).isNull();
  }
}
