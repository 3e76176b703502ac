package io.starling.router;

import io.starling.router.loop.Mail;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallRequest;
import io.starling.router.session.LocalRealm;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts a call of the {@link InternalClient} on a loop, and reports exactly one outcome. */
final class InternalCall implements Mail {

  private final RouterLoop loop;
  private final Uri realm;
  private final CallRequest request;
  private @Nullable Consumer<CallOutcome> then;
  private boolean delivered;

  InternalCall(RouterLoop loop, Uri realm, CallRequest request, Consumer<CallOutcome> then) {
    this.loop = loop;
    this.realm = realm;
    this.request = request;
    this.then = then;
  }

  @Override
  public void deliver() {
    delivered = true;
    LocalRealm local = loop.realm(realm);
    if (local == null) {
      answer(WampUris.NO_SUCH_REALM, "no such realm: " + realm);
    } else {
      local.call(request, this::answer);
    }
  }

  @Override
  public void failed() {
    answer(WampUris.INTERNAL_ERROR, "the router failed while it handled the call");
  }

  /** Always runs. If the call was started, its outcome may still arrive. */
  @Override
  public void discard() {
    if (!delivered) {
      answer(WampUris.UNAVAILABLE, "the router is overloaded");
    }
  }

  private void answer(Uri error, String text) {
    answer(CallOutcome.Failure.of(error, text));
  }

  private void answer(CallOutcome outcome) {
    Consumer<CallOutcome> waiting = then;
    then = null;
    if (waiting != null) {
      waiting.accept(outcome);
    }
  }
}
