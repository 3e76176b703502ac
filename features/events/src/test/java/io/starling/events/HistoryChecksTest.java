package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryChecksTest {

  private static final long MIB = 1 << 20;

  @TempDir Path folder;
  private final SecurityDirectory directory = new SecurityDirectory();
  private long free = 1024 * MIB;
  private long now;
  private int nodes = 1;
  private HistoryChecks checks;

  @BeforeEach
  void start() {
    EventDisk disk = new EventDisk(folder, () -> free, () -> now);
    checks = new HistoryChecks(directory, () -> nodes, disk, 256 * MIB);
  }

  private void store(Map<String, Object> history) {
    RealmDocuments.Document realm =
        new RealmDocuments.Document(
            Map.of("uri", "shop", "event_history", List.of(history)),
            RealmSettings.lenient(Uri.of("shop")));
    RealmDocuments.readStored(List.of(realm), _ -> null, (_, _) -> List.of())
        .realms()
        .forEach(directory::merge);
  }

  private Map<String, String> alarm(String name) {
    return checks.conditions().stream()
        .filter(condition -> condition.name().equals(name))
        .findAny()
        .orElseThrow()
        .wrong()
        .get();
  }

  @Test
  void aDefaultHistoryDoesNotFitOneGibibyte() {
    store(Map.of("uri", "com.shop.orders", "durable", true));

    assertThat(alarm("histories_exceed_disk").get(folder.toString()))
        .contains("can grow to 1024 MiB, but the disk has room for 768 MiB");
  }

  @Test
  void replicasCountAsFarAsThereAreNodes() {
    store(Map.of("uri", "com.shop.orders", "durable", true, "size", "300MiB", "copies", 3));

    nodes = 2;
    assertThat(alarm("histories_exceed_disk")).isEmpty();
    nodes = 5;
    assertThat(alarm("histories_exceed_disk").get(folder.toString())).contains("grow to 900 MiB");
  }

  @Test
  void storedEventsAreRoomButOtherFilesAreNot() throws IOException {
    store(Map.of("uri", "com.shop.orders", "durable", true, "size", "2MiB"));
    Files.write(Files.createDirectory(folder.resolve("shop")).resolve("log"), new byte[1 << 20]);

    free = 257 * MIB;
    assertThat(alarm("histories_exceed_disk")).isEmpty();
    free--;
    now += Duration.ofMinutes(1).toNanos();
    assertThat(alarm("histories_exceed_disk")).isNotEmpty();
  }

  @Test
  void historiesInMemoryNeedNoDisk() {
    store(Map.of("uri", "com.shop.orders"));
    free = 0;

    assertThat(alarm("histories_exceed_disk")).isEmpty();
    assertThat(alarm("history_matches_nothing")).isEmpty();
  }

  @Test
  void aStoredPatternWithAStarRaisesAnAlarm() {
    store(Map.of("uri", "com.shop.*", "durable", true));

    assertThat(alarm("history_matches_nothing").get("com.shop.* (exact) of shop"))
        .endsWith("write 'com.shop.' with match: prefix");
  }
}
