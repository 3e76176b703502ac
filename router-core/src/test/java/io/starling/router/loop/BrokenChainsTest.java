package io.starling.router.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokenChainsTest {

  private static Publish publish(Map<String, Object> options) {
    return new Publish(
        1, PublishOptions.DEFAULT.withAttributes(options), Uri.of("com.t"), Payload.EMPTY);
  }

  private static Error error(Uri uri) {
    return new Error(MessageType.PUBLISH, 1, ErrorDetails.DEFAULT, uri, Payload.EMPTY);
  }

  private static Publish inChain(long id) {
    return publish(Map.of(RefusalKind.CHAIN, id));
  }

  @Test
  void withoutAnIdOnlyATransientRefusalBreaksAChain() {
    assertThat(BrokenChains.isBrokenBy(inChain(1), error(WampUris.RATE_LIMITED))).isTrue();
    assertThat(BrokenChains.isBrokenBy(inChain(1), error(WampUris.NOT_AUTHORIZED))).isFalse();
    assertThat(BrokenChains.isBrokenBy(publish(Map.of()), error(WampUris.RATE_LIMITED))).isFalse();
  }

  @Test
  void manyRefusalsInOneChainDoNotEvictAnother() {
    BrokenChains chains = new BrokenChains();
    chains.add(inChain(1));
    for (int i = 0; i < 1000; i++) {
      chains.add(inChain(2));
    }

    assertThat(chains.contain(inChain(1))).isTrue();
    assertThat(chains.contain(inChain(3))).isFalse();
    assertThat(chains.contain(publish(Map.of()))).isFalse();
  }
}
