package io.starling.router.loop;

import static org.assertj.core.api.Assertions.assertThat;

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

  private static Publish inChain(long id) {
    return publish(Map.of(BrokenChains.OPTION, id));
  }

  @Test
  void onlyATransientRefusalInAChainBreaksIt() {
    assertThat(BrokenChains.isBrokenBy(inChain(1), WampUris.RATE_LIMITED)).isTrue();
    assertThat(BrokenChains.isBrokenBy(inChain(1), WampUris.NOT_AUTHORIZED)).isFalse();
    assertThat(BrokenChains.isBrokenBy(publish(Map.of()), WampUris.RATE_LIMITED)).isFalse();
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
