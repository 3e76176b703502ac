package io.starling.security.directory;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.OAuth;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Warns of login settings that are valid, but that no login uses. They are not errors, because a
 * later edit can complete them.
 */
public final class IneffectiveLogins {

  private IneffectiveLogins() {}

  /** Returns all warnings for a stored realm. */
  public static Stream<String> in(Realm realm) {
    RealmDefinition definition = realm.definition();
    return Stream.of(
            ofSources(definition, realm.effectiveMethods(), realm.sources()),
            ofIssuers(definition, realm.effectiveMethods()),
            realm.users().stream().flatMap(IneffectiveLogins::ofUser))
        .flatMap(warnings -> warnings);
  }

  /** Warns if a single sign-on user has credentials of their own. */
  public static Stream<String> ofUser(User user) {
    boolean hasCredentials = !user.passwords().isEmpty() || !user.authorizedKeys().isEmpty();
    return user.ssoRealmUri() == null || !hasCredentials
        ? Stream.empty()
        : Stream.of(
            "the password and keys of "
                + user.username()
                + " have no effect, because the user has sso_realm_uri; move them to a user of"
                + " that name in "
                + user.ssoRealmUri());
  }

  /** Warns once for each method that has a source, but is not among the effective methods. */
  public static Stream<String> ofSources(
      RealmDefinition realm, List<AuthMethod> methods, List<Source> sources) {
    return sources.stream()
        .map(Source::method)
        .distinct()
        .flatMap(method -> ifOmitted(realm, methods, method, "the sources for " + method));
  }

  /** Warns if a realm has issuers, but {@code oauth2} is not among the effective methods. */
  public static Stream<String> ofIssuers(RealmDefinition realm, List<AuthMethod> methods) {
    return Objects.requireNonNullElse(realm.oauth(), OAuth.NONE).issuers().isEmpty()
        ? Stream.empty()
        : ifOmitted(realm, methods, AuthMethod.OAUTH2, "the oauth2_issuers");
  }

  /** A prototype gets no warning, because the realms that inherit from it can list the method. */
  private static Stream<String> ifOmitted(
      RealmDefinition realm, List<AuthMethod> methods, AuthMethod needed, String subject) {
    return realm.prototype() || methods.contains(needed)
        ? Stream.empty()
        : Stream.of(subject + " have no effect until you add " + needed + " to authmethods");
  }
}
