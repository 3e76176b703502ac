package io.starling.gateway.oauth;

import io.starling.documents.json.Json;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.SecretStore;
import io.starling.store.Insistence;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotating refresh tokens. Each can be used once, and yields the next token of its family. Reuse
 * means that a token was copied, so the whole family is revoked, with its access tokens (RFC 9700,
 * section 4.14.2). A family also ends when the user's password changes, or when the user or the
 * client may no longer have tokens.
 *
 * <p>Only hashes are stored. Threads: safe for all; changes wait for the store.
 */
final class RefreshTokens {

  private static final Logger LOG = LoggerFactory.getLogger(RefreshTokens.class);

  private static final String KIND = "refresh_token";
  private static final int ID_BYTES = 12;
  private static final int SECRET_BYTES = 32;
  private static final int LASTING_RECORDS_MAX = 1_000;

  /** The start of a token: its family's id in Base64, and a dot. */
  private static final Pattern TOKEN = Pattern.compile("([\\w-]{" + ID_BYTES * 4 / 3 + "})\\.");

  /**
   * The tokens of one login.
   *
   * @param started the time of the login
   * @param hash the hash of the current token's secret; empty for a client's own access tokens,
   *     which cannot be renewed
   * @param scope the only groups that its tokens have; empty for all of the user's
   */
  record Family(
      Uri realm,
      String id,
      String username,
      String client,
      Instant started,
      Instant expires,
      String hash,
      Set<String> scope) {

    private SecretStore.Entry entry() {
      return new SecretStore.Entry(
          realm,
          KIND,
          id,
          Json.write(
              Map.of(
                  "username",
                  username,
                  "client",
                  client,
                  "started",
                  started,
                  "expires",
                  expires,
                  "hash",
                  hash,
                  "scope",
                  scope.stream().sorted().toList())),
          expires);
    }

    private boolean isOfClientItself() {
      return hash.isEmpty();
    }

    /** If the entry has no start, its last renewal counts instead. */
    private static Family of(SecretStore.Entry entry, OAuthTokenSettings settings) {
      Map<?, ?> kept = Json.read(entry.value()) instanceof Map<?, ?> map ? map : Map.of();
      Instant expires = Instant.parse(String.valueOf(kept.get("expires")));
      String hash = String.valueOf(kept.get("hash"));
      Instant renewed =
          expires
              .minus(settings.refreshToken())
              .minus(hash.isEmpty() ? settings.accessToken() : Duration.ZERO);
      return new Family(
          entry.realm(),
          entry.id(),
          String.valueOf(kept.get("username")),
          String.valueOf(kept.get("client")),
          kept.get("started") instanceof String started ? Instant.parse(started) : renewed,
          expires,
          hash,
          kept.get("scope") instanceof List<?> scope
              ? scope.stream().map(String::valueOf).collect(Collectors.toUnmodifiableSet())
              : Set.of());
    }
  }

  private record Client(Uri realm, String username) {
    static Client of(Family family) {
      return new Client(family.realm, family.client);
    }
  }

  /** A family with its current token. */
  record Issued(Family family, String token) {}

  private final SecurityDirectory directory;
  private final SecretStore secrets;
  private final RevokedTokens revoked;
  private final OAuthTokenSettings settings;
  private final Clock clock;
  private final Executor background;
  private final UserRevocations users;
  private final Map<String, Family> families = new ConcurrentHashMap<>();

  /** The families of the client credentials grant. */
  private final Map<Client, Family> clients = new ConcurrentHashMap<>();

  /**
   * Subscribes to the stored tokens, and to changes of users.
   *
   * @param background runs the changes that follow from other nodes' changes
   */
  RefreshTokens(
      SecurityDirectory directory,
      SecretStore secrets,
      RevokedTokens revoked,
      OAuthTokenSettings settings,
      Clock clock,
      Executor background) {
    this.directory = directory;
    this.secrets = secrets;
    this.revoked = revoked;
    this.settings = settings;
    this.clock = clock;
    this.background = background;
    this.users = new UserRevocations(secrets);
    users.follow(() -> endIfRevoked(families.values()));
    secrets.follow(KIND, this::take);
    secrets.alongWith(this::follow);
  }

  private void take(List<SecretStore.Kept> together) {
    List<Family> arrived = new ArrayList<>();
    for (SecretStore.Kept change : together) {
      Family family = Family.of(change.latest(), settings);
      if (change.after() != null) {
        arrived.add(family);
        families.put(family.id, family);
        if (family.isOfClientItself()) {
          clients.put(Client.of(family), family);
        }
      } else {
        families.remove(family.id);
        clients.remove(Client.of(family), family);
      }
    }
    endIfRevoked(arrived);
  }

  /** Ends the families that a change of a user's credentials, status or groups invalidates. */
  private void follow(Change change, SecretStore.Writing writing) {
    if (change instanceof Change.UserChanged user && user.before() != null) {
      boolean isOut = user.locksOut();
      if (user.endsCredentials()) {
        end(writing, user.realm(), family -> isOf(family, user.username(), isOut));
        for (Realm other : directory.relyingOn(user.realm(), user.username())) {
          end(writing, other.uri(), family -> isOf(family, user.username(), isOut));
        }
      }
      if (leaves(user, TokenIssuer.OWNERS)) {
        end(
            writing,
            user.realm(),
            family -> family.username.equals(user.username()) && !family.isOfClientItself());
      }
      if (leaves(user, TokenIssuer.CLIENTS)) {
        end(writing, user.realm(), family -> family.client.equals(user.username()));
      }
    }
  }

  /** A client's password change spares its users' tokens, but locking the client out ends them. */
  private static boolean isOf(Family family, String name, boolean isOut) {
    return family.username.equals(name) || (isOut && family.client.equals(name));
  }

  private static boolean leaves(Change.UserChanged user, String group) {
    return user.before() != null
        && user.before().groups().contains(group)
        && user.after() != null
        && !user.after().groups().contains(group);
  }

  private void end(SecretStore.Writing writing, Uri realm, Predicate<Family> which) {
    families.values().stream()
        .filter(family -> family.realm.equals(realm) && which.test(family))
        .forEach(family -> end(writing, family));
  }

  private void end(SecretStore.Writing writing, Family family) {
    remove(writing, family);
    revoked.revoke(writing, family.realm, family.id, clock.instant().plus(settings.accessToken()));
  }

  /** Returns the family of a client's own access tokens, and creates it if necessary. */
  Family ofClientItself(Uri realm, String client) {
    Client name = new Client(realm, client);
    Family present = lasting(name);
    return present != null
        ? present
        : secrets.change(
            writing -> {
              Family latest = lasting(name);
              return latest != null ? latest : make(writing, name);
            });
  }

  /** Returns the family of a client itself, if it outlives an access token that is issued now. */
  private @Nullable Family lasting(Client name) {
    Family family = clients.get(name);
    return family != null
            && family.expires.isAfter(clock.instant().plus(settings.accessToken()))
            && !isRevoked(family)
        ? family
        : null;
  }

  private Family make(SecretStore.Writing writing, Client client) {
    Family made =
        new Family(
            client.realm,
            RandomBytes.base64Url(ID_BYTES),
            client.username,
            client.username,
            users.next(client.realm, client.username, clock.instant()),
            latestExpiry(),
            "",
            Set.of());
    writing.put(made.entry());
    return made;
  }

  /** Issues the first token of a family. */
  Issued issue(Uri realm, String username, String client, Set<String> scope) {
    return secrets.change(
        writing -> {
          List<Family> present = new ArrayList<>(of(realm, username));
          present.removeIf(Family::isOfClientItself);
          present.sort(Comparator.comparing(Family::expires));
          while (present.size() >= settings.loginsPerUser()) {
            remove(writing, present.removeFirst());
          }
          return next(
              writing,
              new Family(
                  realm,
                  RandomBytes.base64Url(ID_BYTES),
                  username,
                  client,
                  users.next(realm, username, clock.instant()),
                  Instant.MIN,
                  "",
                  scope));
        });
  }

  private Issued next(SecretStore.Writing writing, Family family) {
    String secret = RandomBytes.base64Url(SECRET_BYTES);
    Family renewed =
        new Family(
            family.realm,
            family.id,
            family.username,
            family.client,
            family.started,
            clock.instant().plus(settings.refreshToken()),
            Hashes.sha256Hex(secret),
            family.scope);
    writing.put(renewed.entry());
    return new Issued(renewed, family.id + "." + secret);
  }

  /**
   * Exchanges a token for the next one.
   *
   * @param mayGoOn whether the family may still be used
   * @throws OAuthException if the token is invalid
   */
  Issued use(Uri realm, String token, String client, Predicate<Family> mayGoOn) {
    Issued issued =
        secrets.change(
            writing -> {
              Family family = find(realm, token, client);
              if (family == null) {
                return null;
              }
              String secret = token.substring(token.indexOf('.') + 1);
              if (!family.hash.equals(Hashes.sha256Hex(secret)) || !mayGoOn.test(family)) {
                end(writing, family);
                return null;
              }
              return next(writing, family);
            });
    if (issued == null) {
      throw new OAuthException("invalid_grant", "the refresh token is invalid or no longer valid");
    }
    return issued;
  }

  /** Returns the live family of a client's token, or null. The token's secret is not checked. */
  @Nullable Family find(Uri realm, String token, String client) {
    int dot = token.indexOf('.');
    Family family = dot < 0 ? null : families.get(token.substring(0, dot));
    return family != null
            && !family.isOfClientItself()
            && family.realm.equals(realm)
            && family.client.equals(client)
            && family.expires.isAfter(clock.instant())
            && !isRevoked(family)
        ? family
        : null;
  }

  /** Ends a token's family, even if that has not arrived from another node yet. */
  void revoke(Uri realm, String token) {
    Matcher parts = TOKEN.matcher(token);
    if (parts.lookingAt()) {
      secrets.change(
          writing -> {
            revoke(writing, realm, parts.group(1));
            return true;
          });
    }
  }

  /**
   * Ends the family of a token that this node does not know, in case another node has just issued
   * it. Any client can invent such tokens, so above a limit for each realm, the record lasts only
   * as long as an access token.
   */
  void revokeIfUnknown(Uri realm, String token) {
    Matcher parts = TOKEN.matcher(token);
    if (parts.lookingAt()
        && !families.containsKey(parts.group(1))
        && !revoked.contains(realm, parts.group(1))) {
      Instant soon = clock.instant().plus(settings.accessToken());
      revoked.revoke(
          realm,
          parts.group(1),
          revoked.hasAtLeast(LASTING_RECORDS_MAX, realm, soon) ? soon : latestExpiry());
    }
  }

  /** Another node can still renew the family, so the record lasts as long as a refresh token. */
  private void revoke(SecretStore.Writing writing, Uri realm, String id) {
    writing.remove(realm, KIND, id);
    revoked.revoke(writing, realm, id, latestExpiry());
  }

  /** Ends a user's families, including those that have not arrived from other nodes yet. */
  void revokeAll(Uri realm, String username) {
    secrets.change(
        writing -> {
          List<Family> known = of(realm, username);
          known.forEach(family -> revoke(writing, realm, family.id));
          SecretStore.Entry entry = users.entry(realm, username, clock.instant(), latestExpiry());
          if (known.isEmpty()) {
            writing.put(entry);
          } else {
            writing.putUnmetered(entry); // A full quota must not keep tokens valid.
          }
          return true;
        });
  }

  private Instant latestExpiry() {
    return clock.instant().plus(settings.accessToken()).plus(settings.refreshToken());
  }

  private boolean isRevoked(Family family) {
    return revoked.contains(family.realm, family.id)
        || users.covers(family.realm, family.username, family.started);
  }

  /** Ends the families that were revoked by a node that did not know them yet. */
  private void endIfRevoked(Collection<Family> candidates) {
    List<Family> late = candidates.stream().filter(this::isRevoked).toList();
    if (late.isEmpty()) {
      return;
    }
    Function<SecretStore.Writing, Boolean> change =
        writing -> {
          late.forEach(family -> revoke(writing, family.realm, family.id));
          return true;
        };
    background.execute(
        () -> {
          try {
            Insistence.run(() -> secrets.change(change), RefreshTokens::warn);
          } catch (RuntimeException notStored) {
            warn(notStored);
          }
        });
  }

  private static void warn(RuntimeException reason) {
    LOG.atWarn()
        .addKeyValue("error", FailureText.of(reason))
        .log("cannot end revoked logins, so their access tokens stay valid until they expire");
  }

  void end(Family family) {
    secrets.change(
        writing -> {
          end(writing, family);
          return true;
        });
  }

  private List<Family> of(Uri realm, String username) {
    return families.values().stream()
        .filter(family -> family.username.equals(username) && family.realm.equals(realm))
        .toList();
  }

  private static void remove(SecretStore.Writing writing, Family family) {
    writing.remove(family.realm, KIND, family.id);
  }
}
