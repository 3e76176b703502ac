package io.starling.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.settings.FileFingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileSettlingTest {

  private static List<Boolean> decisions(String... contents) {
    FileSettling settling = new FileSettling();
    return Stream.of(contents)
        .map(it -> settling.isReady(Map.of(Path.of("token"), new FileFingerprint(it, false))))
        .toList();
  }

  @Test
  void aFileIsReadOnceWhenItHasStoppedChanging() {
    assertThat(decisions("half", "whole", "whole", "whole"))
        .containsExactly(false, false, true, false);
  }

  @Test
  void aFileThatKeepsChangingIsReadInTheEnd() {
    assertThat(decisions("a", "b", "c", "d", "e"))
        .containsExactly(false, false, false, false, true);
  }
}
