package io.starling.administration.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditSearchTest {

  @TempDir private Path directory;

  @Test
  void entriesAreReturnedNewestFirstAcrossBlocksAndFiles() throws IOException {
    write(1, lines(1, 2_000));
    write(2_001, lines(2_001, 4_000));

    assertThat(numbers(new AuditSearch("", Instant.MAX, 5_000)))
        .isEqualTo(LongStream.rangeClosed(1, 4_000).boxed().toList().reversed());
  }

  @Test
  void aPageEndsBeforeATimeAndMatchesTextInAnyCase() throws IOException {
    write(1, lines(1, 300));

    assertThat(numbers(new AuditSearch("USER-2", Instant.ofEpochSecond(201), 3)))
        .containsExactly(200L, 29L, 28L);
  }

  @Test
  void aLongEntryIsShortenedAndAnUnfinishedOneIsSkipped() throws IOException {
    write(1, lines(1, 1) + line(2, "x".repeat(200_000)) + lines(3, 3) + "{\"seq\":4,\"ti");

    AuditSearch search = new AuditSearch("", Instant.MAX, 10);

    assertThat(numbers(search)).containsExactly(3L, 2L, 1L);
    assertThat(search.in(directory).entries().get(1))
        .containsKey("omitted")
        .doesNotContainKey("after");
  }

  @Test
  @FullTier
  void aSearchStopsAtItsBudgetAndSaysSo() throws IOException {
    write(1, line(1, "needle") + line(2, "x".repeat(4_000)).repeat(AuditSearch.SCAN_BYTES / 4_000));

    assertThat(new AuditSearch("needle", Instant.MAX, 10).in(directory))
        .isEqualTo(new AuditSearch.Found(List.of(), true));
  }

  private List<Long> numbers(AuditSearch search) throws IOException {
    return search.in(directory).entries().stream().map(entry -> (Long) entry.get("seq")).toList();
  }

  private void write(long firstSeq, String content) throws IOException {
    Files.writeString(directory.resolve(AuditFiles.name(firstSeq)), content);
  }

  private static String lines(long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(seq -> line(seq, "user-" + seq))
        .collect(Collectors.joining());
  }

  private static String line(long seq, String after) {
    return "{\"seq\":"
        + seq
        + ",\"time\":\""
        + Instant.ofEpochSecond(seq)
        + "\",\"after\":\""
        + after
        + "\",\"hash\":\"0\"}\n";
  }
}
