package io.starling.openid;

import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.openid.provider.ProviderError;
import io.starling.openid.provider.ProviderHealth;
import io.starling.openid.provider.ProviderHealth.Refusal;
import io.starling.openid.provider.Providers;
import io.starling.openid.provider.RunningProvider;
import io.starling.openid.provider.WebUrls;
import io.starling.security.durable.QuotaExceeded;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenVerifier;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.transport.http.UrlEncoded;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /openid/REALM/PROVIDER/STEP}.
 *
 * <p>Threads: handlers are called on event loops, and pass their work to the provider's pool.
 */
record LoginRoutes(
    Providers providers,
    LoginFlow flow,
    LogoutFlow logoutFlow,
    Logouts logouts,
    Verification verification,
    OwnLogins own) {

  static final String ROOT = "/openid/";

  private static final Logger LOG = LoggerFactory.getLogger(LoginRoutes.class);
  private static final int LOGOUT_BODY_MAX = 2 * TokenVerifier.LENGTH_MAX;
  private static final Set<String> GET = Set.of("GET");
  private static final Set<String> POST = Set.of("POST");
  private static final Set<String> GET_OR_POST = Set.of("GET", "POST");
  private static final Set<String> ANY_READ = Set.of("GET", "HEAD", "POST");

  /** Work that may wait for the provider or the disk. */
  @FunctionalInterface
  private interface Work {
    Answer run(BrowserRequest request) throws IOException;
  }

  /** Returns the handler for a path, or null. */
  HttpRoutes.@Nullable Handler at(String path) {
    int step = path.lastIndexOf('/');
    int name = path.lastIndexOf('/', step - 1);
    RunningProvider provider =
        path.startsWith(ROOT) && name > ROOT.length()
            ? providers.find(
                Uri.of(path.substring(ROOT.length(), name)), path.substring(name + 1, step))
            : null;
    if (provider == null) {
      return null;
    }
    return switch (path.substring(step + 1)) {
      case "login" -> handler(provider, GET, request -> enqueue(request, flow::begin));
      case "callback" -> handler(provider, GET, request -> enqueue(request, flow::complete));
      case "logout" -> handler(provider, GET_OR_POST, this::logOut);
      case "backchannel-logout" -> handler(provider, POST, this::logOutByProvider);
      case "verify" -> handler(provider, ANY_READ, request -> verify(request, "x-starling-"));
      case "bondy-verify" -> handler(provider, ANY_READ, request -> verify(request, "x-bondy-"));
      case "logins" -> handler(provider, GET, request -> respond(request, own.list(request)));
      case "revoke" -> handler(provider, POST, request -> respond(request, own.revoke(request)));
      default -> null;
    };
  }

  /** Implements {@link HttpRoutes.LoginStarts}. A login must start at the callback's host. */
  @Nullable URI loginUrl(Uri realm, String name, String page) {
    RunningProvider provider = providers.find(realm, name);
    URI returnUrl = provider == null ? null : provider.settings().returnUrl(page);
    return provider == null || returnUrl == null
        ? null
        : URI.create(publicUrl(provider, "login", returnUrl) + "&" + LoginFlow.FOR_PAGE + "=true");
  }

  /** Returns the public address of a step, with any prefix that a proxy adds to the callback. */
  static URI publicUrl(RunningProvider provider, String step, URI returnUrl) {
    URI callback = provider.settings().client().redirectUri();
    int root = callback.getRawPath().lastIndexOf(ROOT);
    return URI.create(
        WebUrls.originOf(callback)
            + callback.getRawPath().substring(0, Math.max(root, 0))
            + ROOT
            + encode(provider.realm().text())
            + "/"
            + provider.settings().name()
            + "/"
            + step
            + "?return_to="
            + encode(returnUrl.toString()));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static HttpRoutes.Handler handler(
      RunningProvider provider, Set<String> methods, Consumer<BrowserRequest> serve) {
    return exchange -> {
      BrowserRequest request;
      try {
        request = BrowserRequest.of(exchange, provider);
      } catch (ApiError malformed) {
        BrowserRequest.withoutQuery(exchange, provider).respond(malformed.answer());
        return;
      }
      try {
        if (!methods.contains(exchange.method().name())) {
          throw ApiError.otherMethods(exchange.method().name(), new TreeSet<>(methods));
        }
        serve.accept(request);
      } catch (ApiError refusal) {
        request.respond(refusal.answer());
      }
    };
  }

  private void verify(BrowserRequest request, String headerPrefix) {
    respond(request, verification.verify(request, headerPrefix));
  }

  private static void respond(BrowserRequest request, CompletableFuture<Answer> result) {
    var _ =
        result.whenComplete(
            (answer, failure) ->
                request.respond(failure == null ? answer : errorOf(failure).answer()));
  }

  /** Does not use the provider's pool, so that a provider that hangs cannot prevent a logout. */
  private void logOut(BrowserRequest request) {
    Thread.startVirtualThread(() -> run(request, logoutFlow::logOut));
  }

  private void logOutByProvider(BrowserRequest request) {
    String token = logoutToken(request.exchange());
    ProviderHealth health = request.provider().health();
    if (token == null) {
      health.refused(Refusal.LOGOUT, "the request is not a form with one logout_token");
      throw ApiError.invalid("expected a form with one logout_token");
    }
    enqueue(
        request,
        _ -> {
          try {
            logouts.logOut(
                request.provider(), request.provider().client().get().verifyLogout(token));
            return new Answer(200, Map.of(), Map.of());
          } catch (TokenException refusal) {
            health.refused(
                Refusal.LOGOUT,
                ProviderError.quote(refusal.why(), request.provider().client().get().mask()));
            throw refusal.isUndecided()
                ? ApiError.busy("the provider's keys cannot be fetched")
                : ApiError.invalid("the logout token is refused: " + refusal.why());
          }
        });
  }

  private static @Nullable String logoutToken(HttpExchange exchange) {
    try {
      byte[] form = exchange.bodyLength() > LOGOUT_BODY_MAX ? new byte[0] : exchange.body();
      List<String> tokens = UrlEncoded.fields(form).get("logout_token");
      if (tokens != null && tokens.size() == 1) {
        return tokens.getFirst();
      }
    } catch (IllegalArgumentException malformed) {
      // Reported like a form without the field.
    }
    return null;
  }

  private static void enqueue(BrowserRequest request, Work work) {
    request
        .provider()
        .requests()
        .run(
            false,
            String.valueOf(request.origin().address()),
            () -> run(request, work),
            () ->
                request.respond(
                    ApiError.busy("too many requests are waiting for this provider").answer()));
  }

  private static void run(BrowserRequest request, Work work) {
    Answer answer;
    try {
      answer = work.run(request);
    } catch (IOException failure) {
      request.provider().health().failed(failure);
      answer =
          new ApiError(
                  502,
                  "provider_unavailable",
                  "the login provider cannot be used now; 'starling openid status' shows why")
              .answer();
    } catch (QuotaExceeded full) {
      answer = ApiError.busy("the realm cannot store more logins").answer();
    } catch (RuntimeException failure) {
      answer = errorOf(failure).answer();
    }
    request.respond(answer);
  }

  private static ApiError errorOf(Throwable failure) {
    return ApiError.of(
        failure,
        new ApiError(500, "internal_error", "an internal error occurred during this request"),
        bug -> LOG.atError().setCause(bug).log("a request for a browser login failed"));
  }
}
