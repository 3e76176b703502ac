package io.starling.bridge.crossing;

import io.starling.client.CallChunk;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ConnectionException;
import io.starling.client.Invocation;
import io.starling.client.PendingCall;
import io.starling.client.RegisterRequest;
import io.starling.client.Registration;
import io.starling.client.WampException;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Forwards calls to the other end, by registering at this end as a callee of last resort.
 *
 * <p>Threads: safe for all.
 */
public final class CallCrossing implements Crossing {

  private final Way way;
  private final MemoryAccount account;
  private final EntryPermission remote;

  public CallCrossing(Way way, MemoryAccount account) {
    this.account = account;
    this.way = way;
    this.remote = new EntryPermission(way.names().match(), System::nanoTime);
  }

  /**
   * Registers the procedure, which other bridges may offer too. The latest registration is called
   * first, because an earlier one may belong to this bridge's previous, dead connection.
   */
  @Override
  public CompletableFuture<Registration> begin() {
    RegisterOptions options =
        RegisterOptions.DEFAULT
            .withMatch(way.names().match())
            .withInvoke(InvocationPolicy.LAST)
            .asLastResort();
    return way.from()
        .client()
        .register(new RegisterRequest(way.names().from(), options), this::call);
  }

  private CompletionStage<?> call(Invocation invocation) {
    InvocationDetails details = invocation.details();
    Map<String, Object> attributes = way.from().attributesTo(way.to(), details.attributes());
    if (attributes == null) {
      throw new WampException(
          WampUris.NO_SUCH_PROCEDURE.text(), "no callee has registered " + invocation.procedure());
    }
    Reservation memory = reserve(payload(invocation.args()));
    way.traffic().call();
    CallOptions options =
        CallOptions.DEFAULT
            .withTimeoutMillis(details.timeoutMillis())
            .withReceiveProgress(details.receiveProgress())
            .withProgress(details.progress())
            .withPassthru(details.passthru())
            .withAttributes(attributes);
    String procedure = way.names().rename(invocation.procedure());
    PendingCall call =
        way.to()
            .client()
            .start(
                new CallRequest(
                    procedure,
                    options,
                    invocation.args(),
                    invocation.kwargs(),
                    details.receiveProgress()
                        ? Optional.of(invocation::progress)
                        : Optional.empty()));
    CompletionStage<?> _ = invocation.interrupted().thenAccept(call::cancel);
    CompletableFuture<CallResult> outcome = new CompletableFuture<>();
    if (details.progress()) {
      invocation.onChunk(chunk -> forward(chunk, call, outcome));
    }
    CompletableFuture<?> _ =
        call.result()
            .whenComplete(
                (result, failure) -> {
                  memory.close();
                  recordAnswer(procedure, failure);
                  if (failure == null) {
                    outcome.complete(result);
                  } else {
                    outcome.completeExceptionally(error(failure));
                  }
                });
    return outcome;
  }

  /**
   * Only a missing permission at the remote side counts as a failure. Other errors concern one
   * call, and a local refusal protects this site from the remote callers.
   */
  private void recordAnswer(String procedure, @Nullable Throwable failure) {
    if (failure instanceof WampException error
        && isRoutersRefusal(procedure, error)
        && way.to().local() == null) {
      remote.refused(error.uri()); // The error's text can quote the call's arguments.
    } else if (failure == null || failure instanceof WampException) {
      remote.accepted();
    }
  }

  /**
   * A callee can answer with the router's error URI, and WAMP does not say who has sent an error.
   * Starling's refusal is recognized by its message. Other routers' messages are unknown.
   */
  private boolean isRoutersRefusal(String procedure, WampException error) {
    return error.uri().equals(WampUris.NOT_AUTHORIZED.text())
        && (!way.to().isStarling() || error.args().equals(List.of("may not call " + procedure)));
  }

  @Override
  public @Nullable String refusal() {
    return remote.problem();
  }

  /** Charges the arguments of a call, which the bridge holds until the call ends. */
  private Reservation reserve(Payload arguments) {
    try {
      return account.reserve(arguments.size());
    } catch (MemoryRefusal refusal) {
      throw new WampException(refusal.error().text(), refusal.text());
    }
  }

  /** Forwards a chunk of a progressive call; one that cannot be sent fails the call. */
  private static void forward(CallChunk chunk, PendingCall call, CompletableFuture<?> outcome) {
    CompletableFuture<?> _ =
        call.send(payload(chunk.args()), chunk.isLast())
            .exceptionally(
                failure -> {
                  outcome.completeExceptionally(error(failure));
                  call.cancel(CancelMode.KILLNOWAIT);
                  return false;
                });
  }

  /** Returns the unparsed payload that a relay receives as its only argument. */
  private static Payload payload(List<Object> args) {
    return args.isEmpty() ? Payload.EMPTY : (Payload) args.getFirst();
  }

  private static Throwable error(Throwable failure) {
    return switch (failure) {
      case ConnectionException broken ->
          new WampException(
              WampUris.NETWORK_FAILURE.text(), "the bridge is down: " + broken.getMessage());
      case IllegalArgumentException unrepresentable ->
          new WampException(
              WampUris.INVALID_ARGUMENT.text(), String.valueOf(unrepresentable.getMessage()));
      default -> failure;
    };
  }
}
