package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.util.Map;

/**
 * WAMP subscribers that follow the retained events. A live map merges changes, so the traffic rules
 * do not apply to it, and it is not among the {@link Drivers}.
 */
public final class LiveMapDriver extends WampDriver {

  public LiveMapDriver() {
    super(SerializerFormat.MSGPACK);
  }

  @Override
  public String name() {
    return "live_maps";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    return new Subscriber(tenant, inbox) {
      @Override
      Map<String, ?> options(int subscription) {
        return Map.of(RetainedState.WATCH, true);
      }

      @Override
      boolean isNotice(Map<?, ?> details) {
        return !details.containsKey("retained");
      }
    }.online();
  }
}
