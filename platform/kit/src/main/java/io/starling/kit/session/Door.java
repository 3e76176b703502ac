package io.starling.kit.session;

import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;

/**
 * The entry point of HTTP requests: an origin check, a session pool and a memory account.
 *
 * <pre>{@code
 * if (door.admits(exchange)) {
 *   Credential credential = Credential.of(realm, authorization).sentBy(exchange);
 *   Body body = Body.of(exchange);
 *   door.sessions().session(credential, exchange.origin()).whenComplete(...);
 * }
 * }</pre>
 *
 * <p>Each endpoint has its own door, so a flood at one takes no sessions or queue slots from
 * another. Also, an event that a user publishes through an API still reaches the same user's agent,
 * because the publishing session is a different one.
 *
 * <p>Threads: safe for all.
 *
 * @param pages the allowed web pages
 * @param sessions the requesters' sessions
 * @param values the memory for request and response values
 */
public record Door(Pages pages, SessionPool sessions, ValueMemory values) {

  /** Which web pages may make requests. Non-browser clients always may. */
  public enum Pages {

    /**
     * Pages that the listener's origins admit. A password that the browser has saved is not enough;
     * see {@link Credential#sentBy}.
     */
    ADMITTED("the listener does not allow this web page's origin"),

    /** The router's own pages, and those that the listener's origins name. */
    TRUSTED(
        "a cross-origin web page cannot use the administration API, unless the"
            + " listener's origins include it");

    private final String refusal;

    Pages(String refusal) {
      this.refusal = refusal;
    }
  }

  /** Checks a request's origin. A refused request gets a 403 response that its page cannot read. */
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
