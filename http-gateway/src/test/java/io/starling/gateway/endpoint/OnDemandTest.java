package io.starling.gateway.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OnDemandTest {

  private final List<String> asked = new ArrayList<>();
  private final OnDemand object =
      new OnDemand(
          Set.of("body", "peer"),
          name -> {
            asked.add(name);
            return name.equals("peer") ? null : "made";
          });

  @Test
  void aMemberIsMadeOnce() {
    assertThat(object.containsKey("body")).isTrue();
    assertThat(object.containsKey("other")).isFalse();
    assertThat(asked).isEmpty();
    assertThat(object.get("body")).isEqualTo("made");
    assertThat(object.get("body")).isEqualTo("made");
    assertThat(object.get("peer")).isNull();
    assertThat(object.get("peer")).isNull();
    assertThat(object.get("other")).isNull();
    assertThat(asked).containsExactly("body", "peer");
  }

  @Test
  void whatIsPutInCountsAlsoWhenItIsNull() {
    object.put("body", null);
    object.put("other", 1L);
    assertThat(object.get("body")).isNull();
    assertThat(object).containsOnlyKeys("body", "peer", "other").containsEntry("other", 1L);
    assertThat(asked).containsExactly("peer");
  }
}
