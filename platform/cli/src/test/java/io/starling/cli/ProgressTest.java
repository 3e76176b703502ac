package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProgressTest {

  private final ByteArrayOutputStream seen = new ByteArrayOutputStream();
  private final CompletableFuture<String> reply = new CompletableFuture<>();

  /** Answers when something is shown. */
  private Terminal terminal(boolean isWatched) {
    OutputStream err =
        new OutputStream() {
          @Override
          public void write(int octet) {
            seen.write(octet);
            reply.complete("done");
          }
        };
    return new Terminal(
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        isWatched);
  }

  @Test
  void whoWatchesSeesEachSecondWhatIsWaitedFor() {
    Progress progress = new Progress(terminal(true));

    assertThat(progress.await(reply, "com.shop")).isEqualTo("done");
    progress.clear();

    assertThat(seen.toString(StandardCharsets.UTF_8))
        .startsWith("\rcom.shop ... 1 s\u001b[K\r")
        .endsWith("\r\u001b[K");
  }

  @Test
  void manyShortCallsOfOneTaskAreShownToo() {
    Progress progress = new Progress(terminal(true));

    int part = 0;
    while (!reply.isDone()) {
      part++;
      progress.await(CompletableFuture.completedFuture(""), "part " + part);
    }

    assertThat(seen.toString(StandardCharsets.UTF_8))
        .startsWith("\rpart " + part + " ... 1 s\u001b[K");
  }

  @Test
  void nothingIsShownWhereNobodyWatches() {
    Progress progress = new Progress(terminal(false));
    long begun = System.nanoTime();
    while (System.nanoTime() - begun < 1_100_000_000L) {
      progress.await(CompletableFuture.completedFuture(""), "part");
    }
    progress.clear();

    assertThat(seen.size()).isZero();
  }

  @Test
  void aLogGetsALineNowAndThen() {
    Progress progress = new Progress(terminal(false), 1_000_000);
    progress.log();

    assertThat(progress.await(reply, "com.shop")).isEqualTo("done");

    assertThat(seen.toString(StandardCharsets.UTF_8))
        .startsWith("starling: com.shop ... 10 s\n")
        .doesNotContain("\r");
  }
}
