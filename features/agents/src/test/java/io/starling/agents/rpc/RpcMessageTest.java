package io.starling.agents.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What clients send. */
class RpcMessageTest {

  private static RpcMessage read(String id) {
    return RpcMessage.read(
        "{\"jsonrpc\": \"2.0\", \"method\": \"ping\", \"id\": " + id + "}", _ -> {});
  }

  @Test
  void whatRequestsAreKnownByIsShort() {
    assertThat(read("7").id()).isEqualTo(7L);
    assertThat(read("\"%s\"".formatted("a".repeat(256))).id()).isEqualTo("a".repeat(256));
    assertThatThrownBy(() -> read("\"%s\"".formatted("a".repeat(257))))
        .isInstanceOf(RpcException.class)
        .hasMessageContaining("256");
    assertThat(RpcMessage.progressToken(Map.of("progressToken", "a"))).isEqualTo("a");
    assertThat(RpcMessage.progressToken(Map.of())).isNull();
    for (Object token : new Object[] {"a".repeat(257), Map.of("a", 1)}) {
      assertThatThrownBy(() -> RpcMessage.progressToken(Map.of("progressToken", token)))
          .isInstanceOf(RpcException.class)
          .hasMessageContaining("progressToken");
    }
  }

  @Test
  void errorsRepeatTheBeginningOfWhatWasSent() {
    assertThat(RpcException.noMethod("x".repeat(1 << 20)).getMessage()).hasSizeLessThan(5_000);
  }
}
