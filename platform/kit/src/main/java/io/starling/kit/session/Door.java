package io.starling.kit.session;

import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;

/**
 * The way in for requests of HTTP: whether a web page may make them, the session of who makes them,
 * and the memory for what is in them.
 *
 * <pre>{@code
 * if (door.admits(exchange)) {
 *   Credential credential = Credential.of(realm, authorization).sentBy(exchange);
 *   Body body = Body.of(exchange);
 *   door.sessions().session(credential, exchange.origin()).whenComplete(...);
 * }
 * }</pre>
 *
 * <p>Each surface has a door of its own. So whoever comes to one in masses takes no place and no
 * turn from the users of another, and a session that publishes for an API does not hide the event
 * from the same user's agent.
 *
 * <p>Threads: safe for all.
 *
 * @param pages that may make requests
 * @param sessions of those who make requests
 * @param values the memory for what is in requests and answers
 */
public record Door(Pages pages, SessionPool sessions, ValueMemory values) {

  /** The web pages whose requests are let in; those of programs always are. */
  public enum Pages {

    /**
     * Those that the origins of the listener admit. They need more than a password that a browser
     * remembers: see {@link Credential#sentBy}.
     */
    ADMITTED("the listener does not allow this web page's origin"),

    /** The router's own, and those that the origins of the listener name. */
    TRUSTED(
        "a cross-origin web page cannot use the administration API, unless the"
            + " listener's origins include it");

    private final String refusal;

    Pages(String refusal) {
      this.refusal = refusal;
    }
  }

  /**
   * Returns whether a request is let in; one that is not is answered, and its page cannot read why.
   */
  public boolean admits(HttpExchange exchange) {
    boolean isAdmitted =
        switch (pages) {
          case ADMITTED -> exchange.isPageAdmitted();
          case TRUSTED -> exchange.isPageTrusted();
        };
    if (!isAdmitted) {
      ApiError refusal = new ApiError(403, "origin_not_allowed", pages.refusal);
      exchange.respond(refusal.answer().response());
    }
    return isAdmitted;
  }
}
