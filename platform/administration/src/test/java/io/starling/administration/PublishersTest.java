package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Who has published what other nodes deliver. */
class PublishersTest {

  @Test
  void whatOthersGetIsNotOfWhoeverIsTraced() {
    Map<String, @Nullable Object> toBob = new HashMap<>();
    toBob.putAll(Map.of("publication", 7L, "from", "1 (ann)", "outcome", "delivered"));
    Map<String, @Nullable Object> toCat = new HashMap<>();
    toCat.putAll(Map.of("publication", 7L, "unsure", true, "outcome", "delivered"));
    Publishers publishers = new Publishers();

    assertThat(publishers.name(List.of(toBob, toCat))).containsExactly(toBob);
    assertThat(publishers.name(List.of())).isEmpty();
  }
}
