package io.starling.router.session;

import io.starling.router.dealer.Participant;
import io.starling.router.loop.Mail;
import io.starling.router.port.CloseCause;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.port.TaskCall;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dealer's caller for one {@link TaskCall}.
 *
 * <p>Threads: belongs to one loop.
 */
public final class TaskCaller implements DirectLink, Mail {

  private static final long REQUEST = 1;

  private final TaskCall call;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private @Nullable Runnable leave;
  private @Nullable TaskPermission permission;
  private boolean isCanceled;

  public TaskCaller(TaskCall call, Function<Uri, @Nullable LocalRealm> realms) {
    this.realms = realms;
    this.call = call;
  }

  /** Makes the call, unless its realm was deleted. */
  @Override
  public void deliver() {
    LocalRealm realm = realms.apply(ClusterNames.realm(call.realm()));
    if (realm == null || !realm.clusterName().equals(call.realm())) {

      return;
    }
    RouterPeer peer = new RouterPeer(realm, call, this);
    Participant caller = new Participant(peer);
    leave = () -> realm.dealer().leave(caller);
    CallOptions options =
        realm.rules().forbidsDisclosure() ? call.options().withDiscloseMe(false) : call.options();
    Consumer<Decision> proceed =
        decision -> {
          if (decision.refusal() != null) {
            call.answers()
                .accept(
                    Errors.notDispatched(
                        REQUEST,
                        WampUris.NOT_AUTHORIZED,
                        "the dynamic authorizer has not allowed the call"));
          } else if (!isCanceled) {
            realm
                .dealer()
                .callFromInside(
                    caller, new Call(REQUEST, options, call.procedure(), call.payload()));
          }
        };
    if (call.question() == null) {
      proceed.accept(Decision.ALLOWED);
    } else {
      permission = new TaskPermission(realm, peer, call, this::revoke);
      permission.acquire(proceed);
    }
  }

  private void revoke() {
    call.onRevoked().run();
    cancel();
  }

  /** Interrupts the callee, and ends the call without an answer. */
  public void cancel() {
    if (isCanceled) {
      return;
    }
    isCanceled = true;
    if (permission != null) {
      permission.release();
    }
    if (leave != null) {
      leave.run();
    }
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    call.answers().accept(message);
    return SendResult.SENT;
  }

  @Override
  public void close(CloseCause cause) {
    failed();
  }

  @Override
  public void discard() {
    if (leave == null) {
      call.answers()
          .accept(
              Errors.notDispatched(
                  REQUEST, WampUris.UNAVAILABLE, "the router cannot make the call now"));
    }
  }

  @Override
  public void failed() {
    call.answers()
        .accept(
            Errors.of(
                MessageType.CALL,
                REQUEST,
                WampUris.CANCELED,
                "the router failed while it handled the call"));
  }
}
