package io.starling.router.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Fate;
import io.starling.router.port.Observer;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.Published;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObserversTest {

  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri BANK = Uri.of("com.bank");

  private record Recorder(@Nullable Uri realm, List<Uri> seen) implements Observer {
    @Override
    public void saw(Passage passage, long now) {
      seen.add(passage.realm());
    }
  }

  private final Observers observers = new Observers();

  private void pass(Uri realm) {
    observers.tell(
        new Passage(realm, null, new Published(1, 1), Party.ROUTER, Party.ROUTER, Fate.RECEIVED),
        0);
  }

  @Test
  void anObserverOfOneRealmCostsOtherRealmsNothing() {
    Recorder ofShop = new Recorder(SHOP, new ArrayList<>());
    observers.add(ofShop);

    pass(BANK);
    pass(SHOP);

    assertThat(ofShop.seen()).containsExactly(SHOP);
    assertThat(observers.covers(BANK)).isFalse();
    assertThat(observers.covers(SHOP)).isTrue();
    observers.remove(ofShop);
    assertThat(observers.covers(SHOP)).isFalse();
  }

  @Test
  void anObserverWithoutARealmSeesAllRealms() {
    Recorder ofAll = new Recorder(null, new ArrayList<>());
    observers.add(ofAll);

    pass(BANK);
    pass(SHOP);

    assertThat(ofAll.seen()).containsExactly(BANK, SHOP);
    assertThat(observers.covers(BANK)).isTrue();
  }
}
