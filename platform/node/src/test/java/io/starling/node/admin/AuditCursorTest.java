package io.starling.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.administration.AdminException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditCursorTest {

  private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

  @Test
  void aPageContinuesBetweenEntriesOfTheSameTime() {
    String next = AuditCursor.after(List.of(NOON.plusSeconds(1), NOON, NOON)).text();
    AuditCursor cursor = AuditCursor.of(next, Instant.MAX);

    assertThat(cursor.before()).isEqualTo(NOON.plusNanos(1));
    assertThat(cursor.indexIn(List.of(NOON, NOON, NOON, NOON.minusSeconds(1)))).isEqualTo(2);
    assertThat(cursor.indexIn(List.of(NOON.minusSeconds(1)))).as("their node is down").isZero();
  }

  @Test
  void anythingElseIsRefused() {
    for (String text : List.of("", "1 pm_1", NOON.toString(), NOON + "_1000000")) {
      assertThatThrownBy(() -> AuditCursor.of(text, Instant.MAX))
          .isInstanceOf(AdminException.class);
    }
  }
}
