package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.oauth.OAuthException;
import io.starling.gateway.oauth.TokenIssuer;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.session.Credential;
import io.starling.kit.session.SessionPool;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.security.durable.QuotaExceeded;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request to issue or revoke a token (RFC 6749 and 7009). Passwords are checked by opening a
 * session, as for any login.
 *
 * <p>Threads: created during the handler call; then runs on its own virtual thread, which blocks.
 */
final class TokenRequest {

  private static final Logger LOG = LoggerFactory.getLogger(TokenRequest.class);
  private static final String INVALID_CLIENT = "invalid_client";

  private final SessionPool sessions;
  private final TokenIssuer tokens;
  private final Responder responder;
  private final Uri realm;
  private final Action.Token action;
  private final Origin origin;
  private final @Nullable String authorization;
  private final String mediaType;
  private final Body body;
  private final ValueMemory.Share memory;

  TokenRequest(ApiRequest.Services services, Responder responder, Uri realm, Action.Token action) {
    HttpExchange exchange = responder.exchange();
    this.sessions = services.door().sessions();
    this.tokens = services.tokens();
    this.memory = services.door().values().open(realm);
    this.responder = responder;
    this.realm = realm;
    this.action = action;
    this.origin = exchange.origin();
    this.authorization = exchange.authorization();
    this.mediaType =
        MediaTypes.withoutParameters(exchange.headers().get(HttpHeaderNames.CONTENT_TYPE, ""));
    this.body = Body.of(exchange);
  }

  void begin() {
    Thread.startVirtualThread(
        () -> {
          try (memory) {
            responder.answer(answer());
          }
        });
  }

  private Answer answer() {
    try {
      return switch (action.kind()) {
        case KEYS -> new Answer(200, tokens.keys(realm), Map.of());
        case ISSUE ->
            new Answer(200, issued(client(), form()), Map.of("Pragma", List.of("no-cache")));
        case REVOKE -> revoked(client(), form());
      };
    } catch (OAuthException refusal) {
      return refused(refusal);
    } catch (QuotaExceeded full) {
      return new ApiError(
              503,
              "temporarily_unavailable",
              "the realm cannot store more tokens; raise limits.store-per-realm")
          .answer();
    } catch (RuntimeException failure) {
      return ApiError.of(
              failure,
              new ApiError(500, "server_error", "an internal error occurred during this request"),
              bug ->
                  LOG.atError()
                      .setCause(bug)
                      .addKeyValue("request", responder.id())
                      .log("a token request failed"))
          .answer();
    } finally {
      body.forget();
    }
  }

  private Answer refused(OAuthException refusal) {
    boolean isClient = refusal.error().equals(INVALID_CLIENT);
    return new Answer(
        isClient ? 401 : 400,
        Answer.object(
            "error", refusal.error(),
            "error_description", refusal.text(),
            "code", refusal.error(),
            "message", refusal.text()),
        isClient
            ? Map.of(
                "WWW-Authenticate", List.of("Basic realm=\"" + Credential.quotable(realm) + "\""))
            : Map.of());
  }

  // ---------------------------------------------------------------------------- client login

  /** Authenticates the client, and returns its id. */
  private String client() {
    String client =
        claims().stream().map(this::login).filter(Objects::nonNull).findFirst().orElse(null);
    if (client == null || !tokens.isIn(realm, client, TokenIssuer.CLIENTS)) {
      throw new OAuthException(INVALID_CLIENT, "the client id or the client secret is wrong");
    }
    responder.access().loggedIn(client);
    body.waitsNoMore(memory);
    return client;
  }

  /** Returns the client's credentials, in each possible decoding. */
  private List<Credential> claims() {
    String basic = Login.having("Basic", authorization);
    if (basic != null) {
      return sessions.inOrder(Credential.of(realm, basic).ofClient(), origin);
    }
    Map<?, ?> form = isForm() ? form() : Map.of();
    if (form.get("client_id") instanceof String client
        && form.get("client_secret") instanceof String secret) {
      return List.of(Credential.password(realm, client, secret));
    }
    throw new OAuthException(
        INVALID_CLIENT,
        "the client must authenticate with HTTP Basic, or with client_id and client_secret in the"
            + " form");
  }

  /** Returns the authid, or null if the router refuses the login. */
  private @Nullable String login(Credential credential) {
    try {
      return sessions.session(credential, origin).join().authid();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof ApiError refusal
          && (refusal.status() == 401 || refusal.status() == 403)) {
        return null;
      }
      throw failure;
    }
  }

  private boolean isForm() {
    return mediaType.equals("application/x-www-form-urlencoded");
  }

  private Map<?, ?> form() {
    if (!isForm()) {
      throw new OAuthException("invalid_request", "the body must be a form");
    }
    return Bodies.form(body.octets(), memory);
  }

  private static String text(Map<?, ?> form, String name) {
    if (form.get(name) instanceof String text && !text.isEmpty()) {
      return text;
    }
    throw new OAuthException("invalid_request", name + " is missing or repeated");
  }

  // ---------------------------------------------------------------------------- grants

  private Map<String, Object> issued(String client, Map<?, ?> form) {
    String grant = text(form, "grant_type");
    Set<String> scope = scope(form);
    return switch (grant) {
      case "client_credentials" -> tokens.forClient(realm, client, scope);
      case "refresh_token" -> tokens.renewed(realm, text(form, "refresh_token"), client, scope);
      case "password" -> {
        if (!action.hasPasswords()) {
          throw new OAuthException(
              "unauthorized_client", "this API does not use the password flow");
        }
        yield tokens.forUser(
            realm, owner(text(form, "username"), text(form, "password")), client, scope);
      }
      default ->
          throw new OAuthException(
              "unsupported_grant_type", "the grant_type " + grant + " is not supported");
    };
  }

  private static Set<String> scope(Map<?, ?> form) {
    return switch (form.get("scope")) {
      case null -> Set.of();
      case String names -> new HashSet<>(List.of(names.split(" ", -1)));
      default -> throw new OAuthException("invalid_request", "scope is repeated");
    };
  }

  private String owner(String username, String password) {
    String name = login(Credential.password(realm, username, password));
    if (name == null || !tokens.isIn(realm, name, TokenIssuer.OWNERS)) {
      throw new OAuthException("invalid_grant", "the username or the password is wrong");
    }
    return name;
  }

  private Answer revoked(String client, Map<?, ?> form) {
    String username = tokens.revoke(realm, text(form, "token"), client);
    if (username != null) {
      sessions.forget(username);
    }
    return new Answer(200, Map.of(), Map.of());
  }
}
