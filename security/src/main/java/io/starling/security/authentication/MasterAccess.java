package io.starling.security.authentication;

import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.ByName;
import io.starling.security.authorization.Policy;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.Permission;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.password.DeviceSecretHash;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether an administrator can log in to the master realm, and refuses the changes after
 * which none could. An administrator is whoever may hand out permissions there.
 *
 * <p>The node cannot know where administrators connect from, or whom an issuer or an authenticator
 * will admit. Every login that the realm's settings allow therefore counts.
 *
 * <p>Threads: safe for all.
 */
public final class MasterAccess {

  private static final List<Uri> GRANTING =
      List.of(
          Uri.of("starling.grant.create"),
          Uri.of("starling.realm.apply"),
          Uri.of("starling.realm.update"));

  private static final String LOCKS_OUT = "this change would lock out all administrators: ";

  private final SecurityDirectory directory;
  private final Uri master;
  private volatile Supplier<Set<String>> providerGroups = Set::of;

  /** The administrator to try first, so that a change need not examine all users. */
  private volatile String lastFound = "";

  /** Creates the decision for a master realm that has no OpenID providers. */
  public MasterAccess(SecurityDirectory directory, Uri master) {
    this.directory = directory;
    this.master = master;
  }

  /** Sets the source of the groups that the master realm's OpenID providers can assign. */
  public void readProviderGroupsFrom(Supplier<Set<String>> source) {
    providerGroups = source;
  }

  /**
   * Checks the result of a change. An obstacle that the realm already has is no reason to refuse.
   *
   * @throws IllegalArgumentException if the draft has a new obstacle
   */
  public void check(SecurityDirectory draft) {
    check(draft, providerGroups.get());
  }

  /** Like {@link #check(SecurityDirectory)}, if the OpenID providers then assign these groups. */
  public void check(SecurityDirectory draft, Set<String> groupsAfter) {
    Realm before = directory.realm(master);
    Realm after = draft.realm(master);
    if (before == null) {
      return;
    }
    if (after == null || (before.allowsConnections() && !after.allowsConnections())) {
      throw new IllegalArgumentException(LOCKS_OUT + master + " must accept new sessions");
    }
    if (before.isSecurityEnabled() && !after.isSecurityEnabled()) {
      throw new IllegalArgumentException("security cannot be disabled in the master realm");
    }
    if (!hasAdministrator(after, groupsAfter, _ -> true)
        && hasAdministrator(before, providerGroups.get(), _ -> true)) {
      throw new IllegalArgumentException(
          LOCKS_OUT
              + master
              + " needs an enabled user who may call "
              + GRANTING.getFirst()
              + ", with credentials for a login method that the realm and a source allow; first"
              + " add another administrator, source or method");
    }
  }

  /**
   * Returns whether administration depends on one user, or on a new member of that user's group.
   */
  public boolean dependsOn(String username, String group) {
    Realm realm = directory.realm(master);
    return realm != null
        && mayGrant(realm, asMemberOf(group))
        && !hasAdministrator(
            realm, providerGroups.get(), user -> !user.username().equals(username));
  }

  private boolean hasAdministrator(
      Realm realm, Set<String> providerGroups, Predicate<User> counts) {
    Predicate<User> administers =
        user ->
            counts.test(user)
                && canLogIn(realm, user)
                && mayGrant(realm, new Rights(user.username(), Set.of(Roles.ALL)));
    if (Stream.ofNullable(realm.user(lastFound)).anyMatch(administers)
        || hasExternalAdministrator(realm, providerGroups)) {
      return true;
    }
    Optional<User> found = realm.users().stream().filter(administers).findFirst();
    found.ifPresent(user -> lastFound = user.username());
    return found.isPresent();
  }

  private static boolean hasExternalAdministrator(Realm realm, Set<String> providerGroups) {
    return realm
        .usableSources(Role.ANONYMOUS)
        .flatMap(source -> externalGroups(realm, source, providerGroups))
        .distinct()
        .anyMatch(group -> mayGrant(realm, asMemberOf(group)));
  }

  private static Rights asMemberOf(String group) {
    return Rights.vouched("", Set.of(group));
  }

  private static boolean mayGrant(Realm realm, Rights rights) {
    Policy.Subject subject = Subjects.of(realm, ByName.of(realm), rights);
    return subject != null
        && GRANTING.stream().anyMatch(it -> subject.allows(Permission.CALL, it, MatchPolicy.EXACT));
  }

  private static boolean canLogIn(Realm realm, User user) {
    User keeper = realm.keeper(user);
    return keeper != null
        && realm
            .usableSources(new Role.OfUser(user.username()))
            .filter(source -> !source.admitsCertificatesWithoutAccount())
            .anyMatch(source -> canProve(realm, keeper, source.method()));
  }

  /** A ticket or a remembered login is no proof here, because it expires. */
  private static boolean canProve(Realm realm, User user, AuthMethod method) {
    return switch (method) {
      case TRUST, TLS -> true;
      case PASSWORD, TICKET -> !user.passwords().isEmpty();
      case WAMPCRA -> hasPassword(user, PasswordRecord.Cra.class);
      case WAMP_SCRAM -> hasPassword(user, PasswordRecord.Scram.class);
      case SCRAM -> hasPassword(user, PasswordRecord.AutobahnScram.class);
      case CRYPTOSIGN -> !user.authorizedKeys().isEmpty();
      case OAUTH2 -> !realm.effectiveOAuth().issuers().isEmpty();
      case ANONYMOUS, COOKIE, OIDCRP -> false;
    };
  }

  private static boolean hasPassword(User user, Class<? extends PasswordRecord> kind) {
    return user.passwords().stream()
        .anyMatch(record -> kind.isInstance(record) && !DeviceSecretHash.isIn(record));
  }

  /** Returns the groups that a source can give to clients without an account. */
  private static Stream<String> externalGroups(
      Realm realm, Source source, Set<String> providerGroups) {
    DynamicAuthenticator dynamic =
        source.authenticator() == null ? realm.authenticator() : source.authenticator();
    if (dynamic != null && dynamic.methods().contains(source.method())) {
      return realm.effectiveRules().groups().keySet().stream();
    }
    return switch (source.method()) {
      case ANONYMOUS ->
          Stream.of(Objects.requireNonNullElse(source.role(), Role.ANONYMOUS.toString()));
      case TLS -> Optional.ofNullable(source.role()).stream();
      case COOKIE -> providerGroups.stream();
      case OAUTH2 ->
          realm.effectiveOAuth().issuers().stream().flatMap(it -> it.groups().values().stream());
      case TRUST, PASSWORD, TICKET, WAMPCRA, WAMP_SCRAM, SCRAM, CRYPTOSIGN, OIDCRP ->
          Stream.empty();
    };
  }
}
