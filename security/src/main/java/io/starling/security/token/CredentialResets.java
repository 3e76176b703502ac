package io.starling.security.token;

import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the last change of each user's password or keys. The name of an access token or of a
 * cookie session is marked with the last reset before it. A later reset therefore ends it, even if
 * its login is no longer stored, and no clocks are compared.
 *
 * <p>Threads: safe for all. No method waits.
 */
public record CredentialResets(SecretStore secrets) {

  /** How long waiting work can learn of a revocation. */
  public static final Duration KEPT = Duration.ofDays(30);

  private static final String KIND = SecretStore.UNARCHIVED + "credential_reset";
  private static final String SEPARATOR = "~r";
  private static final Pattern MARK = Pattern.compile(SEPARATOR + "(\\d{1,18})$");

  /** Records each reset in the transaction that makes it. Call it once for a store. */
  public void follow(SecurityDirectory directory, Clock clock) {
    secrets.alongWith(
        (change, writing) -> {
          if (change instanceof Change.UserChanged user && user.changesCredentials()) {
            Stream.concat(
                    Stream.of(user.realm()),
                    directory.relyingOn(user.realm(), user.username()).stream().map(Realm::uri))
                .forEach(
                    realm -> numbers().increase(writing, realm, user.username(), clock.instant()));
          }
        });
  }

  /** Returns the suffix for the name of a credential that is valid now. */
  public String mark(Uri realm, String username) {
    return SEPARATOR + numbers().last(realm, username);
  }

  /** Returns whether a reset has ended a credential. No reset ends one without a mark. */
  public boolean hasEnded(Uri realm, String username, String credential) {
    Matcher mark = MARK.matcher(credential);
    return mark.find() && Long.parseLong(mark.group(1)) < numbers().last(realm, username);
  }

  private ResetNumbers numbers() {
    return new ResetNumbers(secrets, KIND);
  }
}
