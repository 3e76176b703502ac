package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CustomOptionsTest {

  private static final Map<String, Object> NOTE = Map.of("x_note", "hello");

  @Test
  void theyKeepTheOptionsOfOtherMethods() {
    CallRequest call = CallRequest.to("a");
    SubscribeRequest subscribe = SubscribeRequest.to("a");
    PublishRequest publish = PublishRequest.to("a");

    assertThat(call.withIdempotent().withAttributes(NOTE))
        .isEqualTo(call.withAttributes(NOTE).withIdempotent());
    assertThat(subscribe.withAfter("earliest").withAttributes(NOTE))
        .isEqualTo(subscribe.withAttributes(NOTE).withAfter("earliest"));
    assertThat(stored(publish).withAttributes(NOTE))
        .isEqualTo(stored(publish.withAttributes(NOTE)));
  }

  @Test
  void theyReplaceEarlierCustomOptions() {
    CallRequest earlier = CallRequest.to("a").withAttributes(Map.of("x_other", 1));

    assertThat(earlier.withAttributes(NOTE).options().attributes()).isEqualTo(NOTE);
  }

  @Test
  void aMisspeltOrMisplacedOptionIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SubscribeRequest.to("a").withAttributes(Map.of("exclude", List.of())))
        .withMessageContaining("SUBSCRIBE has no option exclude");
  }

  @Test
  void receiversWithoutAnyListAreRefused() {
    PublishRequest request = PublishRequest.to("a");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> request.withReceivers(new Receivers(null, null, null, null, null, null)));
    assertThat(request.withReceivers(Receivers.ALL)).isEqualTo(request);
  }

  private static PublishRequest stored(PublishRequest request) {
    return request.withStored(true).withRevision(7).withTtl(Duration.ofHours(1));
  }
}
