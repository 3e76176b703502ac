package io.starling.kit.session;

import io.starling.client.session.ClientSession;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.client.session.SessionObserver;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A WAMP session in which the node itself serves procedures.
 *
 * <pre>{@code
 * ServingSession session = ServingSession.open(connector, origin, realm, "weather", ended).join();
 * session.register(uri, options, call -> ... call.answer(outcome) ...);
 * }</pre>
 *
 * <p>Threads: lives on the loop of its {@link LocalClient}, where procedures are called; its
 * methods are for any thread.
 */
public final class ServingSession {

  /** Handles calls on the session's loop, and must not block. */
  @FunctionalInterface
  public interface Procedure {

    /** Answers a call, now or later. */
    void called(ServedCall call);
  }

  private final CompletableFuture<ServingSession> opened = new CompletableFuture<>();
  private final Uri realm;
  private final ValueMemory values;
  private final Runnable ended;
  private final LocalSession local = new LocalSession(new Observer());
  private final ClientSession session = local.session();
  private final Map<Long, Procedure> procedures = new HashMap<>();
  private final Map<Uri, Long> registrations = new HashMap<>();
  private volatile boolean hasEnded;

  private ServingSession(Uri realm, ValueMemory values, Runnable ended) {
    this.realm = realm;
    this.values = values;
    this.ended = ended;
  }

  /**
   * Joins a realm.
   *
   * @param origin an origin that needs no credentials
   * @param values the memory for call arguments
   * @param ended runs when the session ends, or fails to open
   * @return the session, or {@link ApiError}
   */
  public static CompletableFuture<ServingSession> open(
      ActingSession.Connector connector,
      Origin origin,
      Uri realm,
      String authid,
      ValueMemory values,
      Runnable ended) {
    ServingSession serving = new ServingSession(realm, values, ended);
    serving.local.open(
        connector,
        origin,
        realm,
        LocalSession.introduction("starling", List.of("anonymous"), authid));
    return serving.opened;
  }

  /** Runs work on the session's loop, unless the router has stopped. */
  void execute(Runnable work) {
    // A stopped router has already ended the session and notified its waiters.
    local.execute(work);
  }

  /**
   * Registers a procedure.
   *
   * @param refused receives the reason for a refusal, on the loop
   */
  public void register(
      Uri uri, RegisterOptions options, Procedure procedure, Consumer<String> refused) {
    execute(
        () -> {
          if (session.isEstablished()) {
            session.register(options, uri, new Registering(uri, procedure, refused));
          }
        });
  }

  /** Unregisters a procedure. Calls already received are still answered. */
  public void unregister(Uri uri) {
    execute(
        () -> {
          Long registration = registrations.remove(uri);
          if (registration != null && session.isEstablished()) {
            procedures.remove(registration);
            session.unregister(registration, new Unheard<>());
          }
        });
  }

  /** Returns false once the session is known to have ended. */
  public boolean isOpen() {
    return !hasEnded;
  }

  private final class Registering implements RequestListener<Registered> {
    private final Uri uri;
    private final Procedure procedure;
    private final Consumer<String> refused;

    Registering(Uri uri, Procedure procedure, Consumer<String> refused) {
      this.uri = uri;
      this.procedure = procedure;
      this.refused = refused;
    }

    @Override
    public void answered(Registered reply) {
      procedures.put(reply.registration(), procedure);
      registrations.put(uri, reply.registration());
    }

    @Override
    public void refused(Error error) {
      refused.accept(PendingOutcome.failure(error).text());
    }

    @Override
    public void lost(SessionEnd end) {}
  }

  private final class Observer implements SessionObserver {

    @Override
    public void challenged(Challenge challenge) {
      session.refuse(
          WampUris.AUTHENTICATION_FAILED, "an internal session cannot answer a login challenge");
    }

    @Override
    public void joined(Welcome message) {
      opened.complete(ServingSession.this);
    }

    @Override
    public void received(Event event) {}

    @Override
    public InvocationListener invoked(OpenInvocation open, Invocation invocation) {
      ServedCall call =
          new ServedCall(ServingSession.this, session, open, invocation, values.open(realm));
      Procedure procedure = procedures.get(invocation.registration());
      if (procedure == null) {
        call.refuse();
      } else {
        procedure.called(call);
      }
      return call;
    }

    @Override
    public void subscriptionRevoked(Revocation revocation) {}

    @Override
    public void registrationRevoked(Revocation revocation) {
      procedures.remove(revocation.id());
      registrations.values().remove(revocation.id());
    }

    @Override
    public void ended(SessionEnd end) {
      hasEnded = true;
      opened.completeExceptionally(
          end instanceof SessionEnd.Aborted refused
              ? ApiError.of(refused.reason(), refused.message())
              : ApiError.busy("the router has closed the session"));
      local.client().disconnect();
      ended.run();
    }
  }
}
