package io.starling.wamp.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceContextTest {

  private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  private static @Nullable TraceContext headers(String parent, String state) {
    return TraceContext.of(Map.of("traceparent", parent, "tracestate", state)::get);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-1",
        "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01",
        "00-00000000000000000000000000000000-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01",
        "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01-more",
        "01-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01more"
      })
  void whatIsNoTraceparentCountsForNothing(String parent) {
    assertThat(headers(parent, "a=1")).isNull();
  }

  @Test
  void ofALaterVersionCountsWhatThisOneKnows() {
    assertThat(headers("01" + PARENT.substring(2) + "-more", ""))
        .isEqualTo(new TraceContext(PARENT, null));
  }

  @Test
  void aStateThatCanBeNoHeaderIsLeftOut() {
    assertThat(headers(PARENT, "a=1,b=2")).isEqualTo(new TraceContext(PARENT, "a=1,b=2"));
    assertThat(headers(PARENT, "a=1\r\nHost: b")).isEqualTo(new TraceContext(PARENT, null));
    assertThat(headers(PARENT, "a".repeat(513))).isEqualTo(new TraceContext(PARENT, null));
  }

  @Test
  void messagesHaveItByTheNamesThatLibrariesLetPass() {
    TraceContext context = new TraceContext(PARENT, null);

    assertThat(TraceContext.of(Map.of("_traceparent", PARENT))).isEqualTo(context);
    assertThat(TraceContext.of(Map.of("x_traceparent", PARENT))).isEqualTo(context);
    assertThat(TraceContext.of(Map.of("transaction_hash", PARENT))).isEqualTo(context);
    assertThat(TraceContext.of(Map.of("transaction_hash", "order 7"))).isNull();
    assertThat(TraceContext.of(Map.of("_traceparent", 5))).isNull();
  }
}
