package io.starling.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A client's registration. It lasts until {@link #unregister()}, until the router revokes it, or
 * until the client is closed. After a reconnect, it is restored with a new id.
 *
 * <p>May be used from any thread.
 */
public final class Registration {

  private final RegisterRequest request;
  private final InvocationHandler handler;
  private final Verbs verbs;
  private volatile long id;
  private volatile boolean active = true;

  Registration(RegisterRequest request, InvocationHandler handler, Verbs verbs) {
    this.request = request;
    this.handler = handler;
    this.verbs = verbs;
  }

  /** Returns the original request. */
  public RegisterRequest request() {
    return request;
  }

  /** Returns the procedure or pattern. */
  public String procedure() {
    return request.procedure();
  }

  /** Returns the id in the current session, or 0 if there is none. */
  public long id() {
    return id;
  }

  /** Returns true until the registration ends. */
  public boolean isActive() {
    return active;
  }

  /**
   * Ends the registration. Running invocations are still answered. The future completes when the
   * router has confirmed that it sends no more.
   */
  public CompletableFuture<@Nullable Void> unregister() {
    active = false;
    return verbs.unregister(this);
  }

  InvocationHandler handler() {
    return handler;
  }

  void bind(long newId) {
    id = newId;
  }

  void end() {
    active = false;
    id = 0;
  }

  @Override
  public String toString() {
    return "registration " + id + " of " + procedure();
  }
}
