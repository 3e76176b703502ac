package io.starling.openid;

import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The paths {@code logins} and {@code revoke}, with which users see and end their own logins.
 *
 * <p>Threads: safe for all.
 */
record OwnLogins(Verification verification, LoginValidity validity) {

  /** A stolen cookie alone must not be enough to log its owner out everywhere. */
  private static final Duration RECENT = Duration.ofMinutes(5);

  /** Returns the user's logins, oldest first. */
  CompletableFuture<Answer> list(BrowserRequest request) {
    return verification
        .login(request, null)
        .thenApply(
            current ->
                new Answer(
                    200,
                    Map.of(
                        "logins", ofSameUser(current).map(login -> view(login, current)).toList()),
                    Map.of()));
  }

  /** Ends the login in the query, or all other logins, and returns their number. */
  CompletableFuture<Answer> revoke(BrowserRequest request) {
    String chosen = request.query().get("login");
    if (chosen == null) {
      throw ApiError.invalid("the query needs login=ID or login=others");
    }
    return verification
        .login(request, RECENT)
        .thenApplyAsync(current -> revoke(current, chosen), Thread::startVirtualThread);
  }

  private Answer revoke(BrowserLogin current, String chosen) {
    boolean isOthers = chosen.equals("others");
    List<BrowserLogin> ended =
        ofSameUser(current)
            .filter(
                login -> isOthers ? !login.id().equals(current.id()) : login.id().equals(chosen))
            .toList();
    if (ended.isEmpty() && !isOthers) {
      throw new ApiError(404, "no_such_login", "you have no login with this id");
    }
    // The provider is not told, because it may end the current login together with these.
    validity.table().revoke(ended);
    return new Answer(200, Map.of("revoked", ended.size()), Map.of());
  }

  private Stream<BrowserLogin> ofSameUser(BrowserLogin current) {
    return validity
        .table()
        .ofUser(current.realm(), current.authid())
        .filter(login -> login.basis() instanceof BrowserLogin.OpenId && validity.isValid(login))
        .sorted(Comparator.comparing(BrowserLogin::created));
  }

  private Map<String, Object> view(BrowserLogin login, BrowserLogin current) {
    return Map.of(
        "id",
        login.id(),
        "current",
        login.id().equals(current.id()),
        "issued_at",
        login.created().getEpochSecond(),
        "expires_at",
        validity.endOf(login).getEpochSecond());
  }
}
