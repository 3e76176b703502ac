package io.starling.agents.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.agents.remote.EventReader.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventReaderTest {

  private final EventReader reader = new EventReader(100);

  private List<Event> found() {
    List<Event> found = new ArrayList<>();
    for (Event event = reader.next(); event != null; event = reader.next()) {
      found.add(event);
    }
    return found;
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r", "\r\n"})
  void eventsAreFoundWhereverTheStreamIsCut(String end) {
    String text =
        String.join(
            end,
            ": hello",
            "id: 1",
            "data: größer",
            "data:two",
            "",
            "retry: 20",
            "",
            "data",
            "",
            "");
    for (byte octet : text.getBytes(UTF_8)) {
      reader.add(new byte[] {octet});
    }

    assertThat(found()).containsExactly(new Event("1", "größer\ntwo"), new Event("1", ""));
    assertThat(reader.retry()).isEqualTo(Duration.ofMillis(20));
  }

  @Test
  void whatHasNotEndedIsNoEvent() {
    reader.add("data: one\n".getBytes(UTF_8));

    assertThat(found()).isEmpty();
  }

  @Test
  void anEventHasABound() {
    assertThatThrownBy(() -> reader.add(("data: " + "x".repeat(100)).getBytes(UTF_8)))
        .hasMessageContaining("100 bytes");
  }
}
