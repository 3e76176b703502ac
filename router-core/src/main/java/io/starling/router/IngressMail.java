package io.starling.router;

import io.starling.router.broker.IngressBatch;
import io.starling.router.loop.Mail;
import io.starling.router.port.IngressEvent;
import io.starling.router.session.LocalRealm;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Publishes another system's events on a loop, and reports the result of each. */
final class IngressMail implements Mail {

  private final RouterLoop loop;
  private final Uri realm;
  private final BooleanSupplier isSameRealm;
  private final List<IngressEvent> events;
  private final IngressBatch ingressBatch;
  private final Consumer<List<@Nullable Uri>> then;
  private final List<@Nullable Uri> refusals = new ArrayList<>();

  IngressMail(
      RouterLoop loop,
      Uri realm,
      BooleanSupplier isSameRealm,
      List<IngressEvent> events,
      IngressBatch ingressBatch,
      Consumer<List<@Nullable Uri>> then) {
    this.loop = loop;
    this.realm = realm;
    this.isSameRealm = isSameRealm;
    this.events = events;
    this.ingressBatch = ingressBatch;
    this.then = then;
  }

  @Override
  public Owner owner() {
    return new Owner(realm, 0);
  }

  @Override
  public void deliver() {
    if (!loop.nodesKeepUp(realm)) {
      return;
    }
    LocalRealm local = loop.realm(realm);
    if (!isSameRealm.getAsBoolean()) {
      return;
    }
    for (IngressEvent event : events) {
      Uri refusal = local == null ? WampUris.NO_SUCH_REALM : local.publish(event, ingressBatch);
      loop.state().drainOutputs();
      if (refusal != null && refusal.equals(WampUris.UNAVAILABLE)) {
        return; // Later events must not overtake this one.
      }
      refusals.add(refusal);
    }
  }

  /** Only the current event fails. The sender can retry the later ones. */
  @Override
  public void failed() {
    refusals.add(WampUris.INTERNAL_ERROR);
  }

  /** Always runs. Reports the unprocessed events as unavailable. */
  @Override
  public void discard() {
    while (refusals.size() < events.size()) {
      refusals.add(WampUris.UNAVAILABLE);
    }
    loop.batches().end(realm, ingressBatch, () -> then.accept(refusals));
  }
}
