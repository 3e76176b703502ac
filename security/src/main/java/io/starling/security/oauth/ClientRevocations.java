package io.starling.security.oauth;

import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.security.token.ResetNumbers;
import io.starling.security.token.SecretStore;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Ends the access tokens of an OAuth client that is disabled, deleted or removed from its group. A
 * displaced login is no longer stored, so the token's id carries a mark of its client instead. The
 * token stays invalid if the client is enabled again, or another client gets its name.
 *
 * <p>Threads: safe for all. No method waits.
 */
public final class ClientRevocations {

  private static final Pattern MARK = Pattern.compile("~c\\p{XDigit}{16}-(\\d{1,18})");

  private final SecretStore secrets;
  private final ResetNumbers numbers;

  /** Reads the revocations in a store. */
  public ClientRevocations(SecretStore secrets) {
    this.secrets = secrets;
    this.numbers = new ResetNumbers(secrets, SecretStore.UNARCHIVED + "client_revocation");
  }

  /** Records each revocation, and ends its tokens' sessions. Call it once for a store. */
  public void follow(SecurityDirectory directory, RevokedTokens revoked, Clock clock) {
    secrets.alongWith(
        (change, writing) -> {
          if (change instanceof Change.UserChanged user) {
            for (Uri realm : realmsThatRevoke(directory, user)) {
              numbers.increase(writing, realm, user.username(), clock.instant());
            }
          }
        });
    // Sessions follow the user's change, which names the client whose tokens end.
    directory.onChange(
        change -> {
          if (change instanceof Change.UserChanged user) {
            for (Uri realm : realmsThatRevoke(directory, user)) {
              String name = nameMark(user.username());
              revoked.tell(realm, token -> token.id().contains(name));
            }
          }
        });
  }

  /** Returns the part of a new token's id that stands for its client. */
  public String mark(Uri realm, String client) {
    return nameMark(client) + numbers.last(realm, client);
  }

  /** Returns whether a client was revoked after it got a token. False for an id without a mark. */
  boolean covers(Uri realm, String client, String tokenId) {
    Matcher mark = MARK.matcher(tokenId);
    return mark.find() && Long.parseLong(mark.group(1)) < numbers.last(realm, client);
  }

  private static String nameMark(String client) {
    return "~c" + Hashes.sha256Hex(client).substring(0, 16) + "-";
  }

  private static List<Uri> realmsThatRevoke(SecurityDirectory directory, Change.UserChanged user) {
    List<Uri> realms = new ArrayList<>();
    if (isClient(user.before()) && (user.locksOut() || !isClient(user.after()))) {
      realms.add(user.realm());
    }
    if (user.locksOut()) {
      for (Realm other : directory.relyingOn(user.realm(), user.username())) {
        if (isClient(other.user(user.username()))) {
          realms.add(other.uri());
        }
      }
    }
    return realms;
  }

  private static boolean isClient(@Nullable User user) {
    return user != null && user.groups().contains(AccessTokens.CLIENTS);
  }
}
