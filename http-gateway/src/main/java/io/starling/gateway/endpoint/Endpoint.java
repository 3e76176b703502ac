package io.starling.gateway.endpoint;

import io.starling.documents.expression.Expression;
import io.starling.kit.http.Upstream;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a path serves.
 *
 * @param specification the id of the specification that it is of
 * @param realm whose procedures are called
 * @param path as it stands in the specification, with the base path: for metrics and messages
 * @param statusCodes of errors
 * @param operations by method
 * @param languages that answers can have, at least one
 */
public record Endpoint(
    String specification,
    Uri realm,
    String path,
    Security security,
    Set<String> schemes,
    Media media,
    List<String> languages,
    StatusCodes statusCodes,
    Map<String, Operation> operations) {

  /**
   * What bodies may be.
   *
   * @param accepts of requests
   * @param provides of answers
   */
  public record Media(List<String> accepts, List<String> provides) {}

  /**
   * What a method does.
   *
   * @param onError null for the gateway's own answer
   * @param conditions what the answer to a result wants of the request
   * @param bodyMax the longest body, in octets
   */
  public record Operation(
      Action action,
      Reply onResult,
      @Nullable Reply onError,
      Conditions conditions,
      Expression timeout,
      long bodyMax,
      Passing passing) {}

  /** How an answer is made of what came. */
  public record Reply(
      @Nullable Expression status, Expression headers, Expression body, @Nullable Expression uri) {}

  /** What is done. */
  public sealed interface Action {

    /** Nothing, as for OPTIONS. */
    record None() implements Action {}

    /** Passes the request to a path that another feature serves. */
    record Alias(String path) implements Action {}

    /** Answers by itself. */
    record Fixed(Expression headers, Expression body) implements Action {}

    /** An action that passes arguments to a procedure. */
    sealed interface Invoking extends Action {
      Expression procedure();

      Arguments arguments();
    }

    /**
     * Calls a procedure.
     *
     * @param retries how often it is called again while no callee gets the call
     */
    record Call(Expression procedure, Arguments arguments, Expression retries)
        implements Invoking {}

    /** Starts a task. */
    record StartTask(
        Expression procedure,
        Arguments arguments,
        @Nullable Expression key,
        @Nullable Expression delay)
        implements Invoking {}

    /** Serves one of the {@code TaskPaths}, for the tasks of one procedure. */
    record UseTask(Verb verb, Expression procedure) implements Action {
      public enum Verb {
        GET,
        CANCEL,
        FOLLOW
      }
    }

    /** Publishes an event. */
    record Publish(Expression topic, Arguments arguments) implements Action {}

    /**
     * Sends the request to an HTTP service. What is null goes as it came.
     *
     * @param passed the client's headers that the service gets even if the action has {@code
     *     headers}
     * @param dropped the headers with which clients log in, if the service must not get them
     * @param dropsBearerTicket whether a ticket that is sent as a bearer token is removed
     * @param dropsCookies whether cookies are removed in both directions
     * @param cors applies to the service's responses, and not to the gateway's own errors
     */
    record Forward(
        Upstream upstream,
        @Nullable Expression method,
        @Nullable Expression path,
        @Nullable Expression query,
        @Nullable Expression headers,
        @Nullable Expression body,
        Expression connectTimeout,
        Expression timeout,
        Expression retries,
        List<String> passed,
        List<String> dropped,
        boolean dropsBearerTicket,
        boolean dropsCookies,
        CorsPolicy cors)
        implements Action {

      /** Returns whether nobody asks for more of the body than its octets. */
      public boolean takesAnyBody() {
        return path == null && query == null && headers == null && body == null;
      }
    }

    /**
     * Issues or ends tokens.
     *
     * @param hasPasswords whether clients may ask for tokens with the passwords of users
     */
    record Token(Kind kind, boolean hasPasswords) implements Action {

      /** What a path does with tokens. */
      public enum Kind {
        ISSUE,
        REVOKE,
        KEYS
      }
    }
  }

  /** Returns the operation that serves a method. GET serves HEAD too. */
  public @Nullable Operation operation(String method) {
    Operation own = operations.get(method);
    return own == null && method.equals("HEAD") ? operations.get("GET") : own;
  }

  /** Returns an endpoint of the same API and with the same security, at another path. */
  public Endpoint at(String path, Media media, Map<String, Operation> operations) {
    return new Endpoint(
        specification, realm, path, security, schemes, media, languages, statusCodes, operations);
  }

  /** Returns whether it is about tokens, which all APIs of a realm have in common. */
  public boolean isOfTokens() {
    return operations.values().stream()
        .anyMatch(it -> it.action() instanceof Action.Token || it.action() instanceof Action.Alias);
  }

  /** What goes with a call or an event. */
  public record Arguments(Expression options, Expression args, Expression kwargs) {}

  /** Who may. */
  public sealed interface Security {

    /** Everybody, as an anonymous client of the realm. */
    record Open() implements Security {}

    /**
     * Who has a token.
     *
     * @param tokenPath where clients get one, below the base path
     * @param revokePath where they end one
     * @param hasPasswords whether they may ask for one with the password of a user
     */
    record OAuth2(String tokenPath, String revokePath, boolean hasPasswords) implements Security {}

    /** Who has a password. */
    record Basic() implements Security {}

    /** Who has a ticket, which stands in a header of this name. */
    record ApiKey(String header) implements Security {}

    /** The sender of a webhook, who signs each request. */
    record Signed(SignatureCheck check) implements Security {}

    /**
     * A browser that has logged in at the named OpenID provider, or at any if the name is empty.
     */
    record Oidc(String provider, String verifyPath) implements Security {}
  }
}
