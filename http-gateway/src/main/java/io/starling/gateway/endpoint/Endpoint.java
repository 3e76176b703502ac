package io.starling.gateway.endpoint;

import io.starling.documents.expression.Expression;
import io.starling.kit.http.Upstream;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One path of an API, with its operations.
 *
 * @param specification the API's id
 * @param realm the realm whose procedures are called
 * @param path as written in the specification, with the base path; for metrics and messages
 * @param statusCodes the HTTP statuses of errors
 * @param operations by method
 * @param languages the response languages, at least one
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
   * The media types of bodies.
   *
   * @param accepts of requests
   * @param provides of responses
   */
  public record Media(List<String> accepts, List<String> provides) {}

  /**
   * What one HTTP method of a path does.
   *
   * @param onError null for the default error response
   * @param conditions the request values that {@code onResult} needs
   * @param bodyMax the maximum request body, in bytes
   */
  public record Operation(
      Action action,
      Reply onResult,
      @Nullable Reply onError,
      Conditions conditions,
      Expression timeout,
      long bodyMax,
      Passing passing) {}

  /** The expressions that build a response. */
  public record Reply(
      @Nullable Expression status, Expression headers, Expression body, @Nullable Expression uri) {}

  /** An operation's action. */
  public sealed interface Action {

    /** No action, as for OPTIONS. */
    record None() implements Action {}

    /** Passes the request to a path that another feature serves. */
    record Alias(String path) implements Action {}

    /** A static response. */
    record Fixed(Expression headers, Expression body) implements Action {}

    /** An action that passes arguments to a procedure. */
    sealed interface Invoking extends Action {
      Expression procedure();

      Arguments arguments();
    }

    /**
     * Calls a procedure.
     *
     * @param retries the number of retries while the call reaches no callee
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
     * Forwards the request to an HTTP service. A null expression leaves that part unchanged.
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

      /** Returns whether the action has no expression that could need the parsed body. */
      public boolean takesAnyBody() {
        return path == null && query == null && headers == null && body == null;
      }
    }

    /**
     * An OAuth 2 endpoint.
     *
     * @param hasPasswords whether the password grant is allowed
     */
    record Token(Kind kind, boolean hasPasswords) implements Action {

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

  /** Returns whether it is an OAuth or OpenID path, which a realm's APIs can share. */
  public boolean isOfTokens() {
    return operations.values().stream()
        .anyMatch(it -> it.action() instanceof Action.Token || it.action() instanceof Action.Alias);
  }

  /** The options and payload of a call or a publication. */
  public record Arguments(Expression options, Expression args, Expression kwargs) {}

  /** How clients authenticate. */
  public sealed interface Security {

    /** No login. Requests act as an anonymous client of the realm. */
    record Open() implements Security {}

    /**
     * An OAuth 2 bearer token.
     *
     * @param tokenPath the path that issues tokens, below the base path
     * @param revokePath the path that revokes them
     * @param hasPasswords whether the password grant is allowed
     */
    record OAuth2(String tokenPath, String revokePath, boolean hasPasswords) implements Security {}

    /** HTTP Basic authentication. */
    record Basic() implements Security {}

    /** A ticket in the named header. */
    record ApiKey(String header) implements Security {}

    /** A webhook signature on each request. */
    record Signed(SignatureCheck check) implements Security {}

    /**
     * A browser that has logged in at the named OpenID provider, or at any if the name is empty.
     */
    record Oidc(String provider, String verifyPath) implements Security {}
  }
}
