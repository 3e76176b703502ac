package io.starling.bridge.crossing;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryPermissionTest {

  @ParameterizedTest
  @CsvSource({
    "EXACT, no, true",
    "EXACT, yes no, false",
    "EXACT, yes no no no, true",
    "PREFIX, no no, false",
    "PREFIX, no no no, true",
    "PREFIX, no no no yes no, false"
  })
  void anEntryIsBlockedOnlyIfNothingCrosses(MatchPolicy match, String answers, boolean isBlocked) {
    AtomicLong now = new AtomicLong();
    EntryPermission permission = new EntryPermission(match, now::get);

    for (String answer : answers.split(" ", -1)) {
      if (answer.equals("yes")) {
        permission.accepted();
      } else {
        permission.refused("no grant");
      }
    }
    now.set(Duration.ofMinutes(1).toNanos());

    assertThat(permission.problem()).isEqualTo(isBlocked ? "no grant" : null);
  }
}
