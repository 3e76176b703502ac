package io.starling.kit.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession.Connector;
import io.starling.kit.session.ActingSession.Times;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Origin;
import io.starling.security.authentication.FairPool;
import io.starling.security.directory.Change;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of recent requests. Requests with the same credentials and address share a session,
 * so that a password is not verified for each request. The pool's keys contain only an HMAC of the
 * credentials, under a key of this process.
 *
 * <p>Threads: safe for all.
 */
public final class SessionPool {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(20);

  /** The queue limit for key derivations, equal to the limit for password checks. */
  private static final int DERIVING_MAX = 200;

  /** The error message for a slow request when the workers are busy. */
  public static final String TOO_MANY = "too many slow requests are in progress";

  /** The inputs of a login decision. The page is included only for a login cookie. */
  private record Key(
      String credential,
      String listener,
      @Nullable String address,
      @Nullable String stranger,
      @Nullable String page,
      boolean isOwnPage) {

    /** Returns the key by which logins are queued fairly. */
    Object party() {
      return address == null ? this : address;
    }
  }

  /** One session's entry in the pool. */
  private final class Place implements SessionOwner {

    private final Key key;
    private final Credential credential;
    private final Origin origin;
    private final CompletableFuture<ActingSession> session = new CompletableFuture<>();

    Place(Key key, Credential credential, Origin origin) {
      this.key = key;
      this.credential = credential;
      this.origin = origin;
    }

    @Override
    public void forget() {
      sessions.remove(key, session);
    }

    @Override
    public void derive(Runnable work, Runnable refuse) {
      deriving.run(isProven(key), key.party(), work, refuse);
    }

    @Override
    public void work(Runnable work, Runnable refuse) {
      RealmWorkers.shared().execute(credential.realm(), "the result", work, refuse);
    }

    @Override
    public CompletableFuture<ActingSession> successor() {
      return SessionPool.this.session(credential, origin);
    }
  }

  private final Connector connector;
  private final Times times;
  private final int sessionsMax;
  private final byte[] secret = RandomBytes.of(32);
  private final Map<Key, CompletableFuture<ActingSession>> sessions = new ConcurrentHashMap<>();
  private final FairPool deriving = new FairPool("admin-password", 1, DERIVING_MAX);

  /** Credentials that have logged in before. */
  private final Cache<Key, Boolean> proven;

  /**
   * Creates an empty pool.
   *
   * @param sessionsMax the maximum number of sessions
   */
  public SessionPool(Connector connector, Times times, int sessionsMax) {
    this.connector = connector;
    this.times = times;
    this.sessionsMax = sessionsMax;
    this.proven = Caffeine.newBuilder().maximumSize(sessionsMax).build();
  }

  /**
   * Returns the session for a credential, and opens it if necessary.
   *
   * @return fails if the login is refused or times out; see {@link ApiError#of}
   */
  public CompletableFuture<ActingSession> session(Credential credential, Origin origin) {
    Key key = key(credential, origin);
    CompletableFuture<ActingSession> present = sessions.get(key);
    if (present == null) {
      Place mine = new Place(key, credential, origin);
      present = sessions.putIfAbsent(key, mine.session);
      if (present == null) {
        open(mine);
        return mine.session;
      }
    }
    return present.thenCompose(ActingSession::current);
  }

  /** Sorts credentials so that those that have logged in before are tried first. */
  public List<Credential> inOrder(List<Credential> credentials, Origin origin) {
    return credentials.stream()
        .sorted(Comparator.comparing(it -> !isProven(key(it, origin))))
        .toList();
  }

  private boolean isProven(Key key) {
    return proven.getIfPresent(key) != null;
  }

  private Key key(Credential credential, Origin origin) {
    LoginCookies cookies = credential.isCookie() ? origin.cookies() : LoginCookies.NONE;
    return new Key(
        hash(credential),
        origin.listener(),
        origin.address(),
        origin.stranger(),
        cookies.page(),
        cookies.isOwnPage());
  }

  /**
   * Runs work on the {@link RealmWorkers}, and waits for it. Never call it on an event loop.
   *
   * @throws ApiError if the workers refuse it
   */
  public <T> T inTurn(Uri realm, Supplier<T> work) {
    try {
      return RealmWorkers.shared().call(realm, "the request", work);
    } catch (WorkRefusal refused) {
      throw refused.isBusy()
          ? ApiError.busy(TOO_MANY)
          : ApiError.of(refused.error(), refused.text());
    }
  }

  private void open(Place place) {
    if (isFull()) {
      place.forget();
      place.session.completeExceptionally(
          ApiError.busy("the node is serving too many users at once; try again later"));
      return;
    }
    CompletableFuture<?> _ =
        place
            .session
            .orTimeout(LOGIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .whenComplete(
                (session, failure) -> {
                  if (failure == null) {
                    proven.put(place.key, true);
                  } else {
                    place.forget();
                  }
                });
    try {
      ActingSession.open(connector, place.credential, place.origin, times, place.session, place);
    } catch (RejectedExecutionException stopped) {
      place.session.completeExceptionally(ApiError.busy("the node has stopped"));
    }
  }

  /** Pending logins may fail, so they do not count against the limit. */
  private boolean isFull() {
    return sessions.size() > sessionsMax
        && sessions.values().stream().filter(CompletableFuture::isDone).count() >= sessionsMax;
  }

  private String hash(Credential credential) {
    if (credential.isAnonymous()) {
      return "anonymous in " + credential.realm();
    }
    Mac mac = Hashes.hmacSha256(secret);
    for (String part :
        new String[] {
          credential.realm().text(),
          String.join(" ", credential.methods()),
          String.valueOf(credential.authid())
        }) {
      mac.update(part.getBytes(StandardCharsets.UTF_8));
      mac.update((byte) 0);
    }
    return HexFormat.of()
        .formatHex(mac.doFinal(credential.secret().getBytes(StandardCharsets.UTF_8)));
  }

  /** Verifies tokens again when their realm changes, because an issuer may have been removed. */
  public void follow(SecurityDirectory directory) {
    directory.onChange(
        change -> {
          if (change instanceof Change.DefinitionChanged(Uri realm)) {
            Set<Uri> changed = new HashSet<>(Set.of(realm));
            directory.inheriting(realm).forEach(heir -> changed.add(heir.uri()));
            forgetIf(session -> session.hasAccessToken() && changed.contains(session.realm()));
          }
        });
  }

  /** Retires a user's sessions, because the credentials may have changed. */
  public void forget(String authid) {
    forgetIf(session -> session.authid().equals(authid));
  }

  private void forgetIf(Predicate<ActingSession> which) {
    sessions.forEach(
        (key, opening) -> {
          if (opening.isDone() && !opening.isCompletedExceptionally()) {
            ActingSession session = opening.join();
            if (which.test(session) && sessions.remove(key, opening)) {
              session.retire();
            }
          }
        });
  }
}
