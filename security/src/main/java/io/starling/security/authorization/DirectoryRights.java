package io.starling.security.authorization;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.GrantRule;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Privilege;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmRights;
import io.starling.security.directory.Realm;
import io.starling.security.directory.Rules;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Permission;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The permissions in one realm of a directory. Each version's state is computed on first use, and
 * unchanged grants stay compiled.
 *
 * <p>Threads: safe for all.
 */
final class DirectoryRights implements RealmRights {

  private static final int SUBJECTS_KEPT_MAX = 4_096;
  private static final int EXACT_POLICIES_MAX = 64;

  /** The cache is emptied whenever it has taken this many {@link Rights#excessBytes}. */
  private static final long EXCESS_BYTES_MAX = 1 << 20;

  private final Uri name;
  private final Supplier<@Nullable Realm> realm;
  private final ProtectedProcedures protection;
  private final AtomicLong version = new AtomicLong();
  private volatile @Nullable Present present;

  /**
   * The cached state of one version. It is read after the version, and so is at least as new.
   *
   * @param realm null if the realm does not exist
   * @param named the policy for URIs that must be granted by name
   * @param exact the policies of protected procedures that clients have used
   */
  private record Present(
      long version,
      @Nullable Realm realm,
      boolean open,
      boolean hasGroupLimits,
      Rules rules,
      Compiled policy,
      Compiled named,
      Map<Uri, Policy> exact) {}

  /** A policy, with a cache of its subjects. */
  private record Compiled(
      Policy policy, Map<Rights, Policy.Subject> subjects, AtomicLong excessBytes) {

    static Compiled of(Policy policy) {
      return new Compiled(policy, new ConcurrentHashMap<>(), new AtomicLong());
    }
  }

  DirectoryRights(Uri name, Supplier<@Nullable Realm> realm, ProtectedProcedures protection) {
    this.name = name;
    this.realm = realm;
    this.protection = protection;
  }

  /** Invalidates the cached state. */
  void outdate() {
    version.incrementAndGet();
  }

  @Override
  public long version() {
    return version.get() + protection.version(); // Both only rise.
  }

  @Override
  public boolean allowEverything() {
    return present().open();
  }

  @Override
  public boolean allow(Rights rights, Action action, Uri uri, MatchPolicy match) {
    Present now = present();
    if (now.open()) {
      return true;
    }
    return isCovered(rights, action, uri, match) && lacking(rights, action, uri, match) == null;
  }

  /** Returns whether the grants allow a request, however broad they are. */
  private boolean isCovered(Rights rights, Action action, Uri uri, MatchPolicy match) {
    if (rights.equals(Rights.BRIDGE)) {
      return !hasDenial(rights, action, uri, match);
    }
    Present now = present();
    Policy.Subject subject = subject(now, now.policy(), rights);
    return subject != null && subject.allows(Permission.of(action), uri, match);
  }

  /**
   * Returns the strict grant that a request needs and its session lacks, or null. A bridge needs
   * none to register a procedure, because an administrator's document names that exact URI.
   */
  private @Nullable StrictGrant lacking(Rights rights, Action action, Uri uri, MatchPolicy match) {
    StrictGrant needed =
        StrictGrant.neededFor(
            new Question(Permission.of(action), uri, match),
            it -> protection.ruleOf(name, it),
            it -> protection.decidesAccess(name, it) && !rights.equals(Rights.BRIDGE));
    return needed == null || holds(rights, needed) ? null : needed;
  }

  private boolean holds(Rights rights, StrictGrant grant) {
    if (grant.rule() != GrantRule.EXACT) {
      return allowByName(rights, Action.CALL, grant.procedure());
    }
    Present now = present();
    Realm found = now.realm();
    if (now.exact().size() > EXACT_POLICIES_MAX) {
      now.exact().clear();
    }
    Policy exact = now.exact().computeIfAbsent(grant.procedure(), now.policy().policy()::only);
    Policy.Subject subject = found == null ? null : Subjects.of(found, exact, rights);
    return subject != null
        && subject.allows(grant.permission(), grant.procedure(), MatchPolicy.EXACT);
  }

  @Override
  public @Nullable String missingGrant(Rights rights, Action action, Uri uri, MatchPolicy match) {
    boolean isSurprising =
        isCovered(rights, action, uri, match)
            || (dynamic(rights) != null && !hasDenial(rights, action, uri, match));
    StrictGrant missing = isSurprising ? lacking(rights, action, uri, match) : null;
    return missing == null ? null : missing.describe();
  }

  @Override
  public boolean allowSome(Rights rights, Action action, Uri uri, MatchPolicy match) {
    if (rights.equals(Rights.BRIDGE)) {
      return allow(rights, action, uri, match);
    }
    Present now = present();
    Policy.Subject subject = subject(now, now.policy(), rights);
    return subject != null
        && subject.allowsSome(Permission.of(action), uri, match)
        && lacking(rights, action, uri, match) == null;
  }

  @Override
  public boolean allowByName(Rights rights, Action action, Uri uri) {
    if (rights.equals(Rights.BRIDGE)) {
      return false;
    }
    Present now = present();
    Policy.Subject subject = subject(now, now.named(), rights);
    return subject != null && subject.allows(Permission.of(action), uri, MatchPolicy.EXACT);
  }

  @Override
  public boolean isInGroup(Rights rights, String group) {
    Present now = present();
    Policy.Subject subject = sharedSubject(now, now.policy(), rights.shared());
    return subject != null && subject.has(new Role.OfGroup(group));
  }

  @Override
  public Quotas groupLimits(Rights rights) {
    Present now = present();
    Realm found = now.realm();
    return found != null && now.hasGroupLimits()
        ? Subjects.groupLimits(found, rights)
        : Quotas.NONE;
  }

  @Override
  public boolean isAdministrator(Rights rights) {
    Present now = present();
    Policy.Subject subject = subject(now, now.named(), rights);
    return subject != null && ByName.isAdministrator(subject);
  }

  @Override
  public @Nullable DynamicAuthorizer dynamic() {
    Realm found = present().realm();
    return found == null ? null : found.authorizer();
  }

  @Override
  public @Nullable DynamicAuthorizer dynamic(Rights rights) {
    Present now = present();
    Realm found = now.realm();
    Policy.Subject subject = sharedSubject(now, now.policy(), rights.shared());
    return found == null || subject == null ? null : found.authorizerOf(subject.roles());
  }

  @Override
  public List<DynamicAuthorizer> dynamicAuthorizers() {
    Realm found = present().realm();
    return found == null ? List.of() : found.authorizers();
  }

  @Override
  public boolean has(Rights rights, Privilege privilege, Uri uri, MatchPolicy match) {
    Present now = present();
    Policy.Subject subject = subject(now, now.policy(), rights);
    return subject != null && subject.allows(privilege.permission(), uri, match);
  }

  @Override
  public boolean grantsDisclosure() {
    return present().policy().policy().grantsDisclosure();
  }

  @Override
  public boolean deny(Rights rights, Action action, Uri uri, MatchPolicy match) {
    StrictGrant missing = lacking(rights, action, uri, match);
    return (missing != null && !missing.rule().asksAuthorizer())
        || hasDenial(rights, action, uri, match);
  }

  /** An unknown or disabled user is denied everything. */
  private boolean hasDenial(Rights rights, Action action, Uri uri, MatchPolicy match) {
    Present now = present();
    Policy.Subject subject = subject(now, now.policy(), rights);
    return subject == null || subject.denies(Permission.of(action), uri, match);
  }

  private static Policy.@Nullable Subject subject(Present now, Compiled by, Rights rights) {
    Policy.Subject shared = sharedSubject(now, by, rights.shared());
    return shared == null ? null : shared.withClientId(rights.clientId());
  }

  private static Policy.@Nullable Subject sharedSubject(Present now, Compiled by, Rights rights) {
    Policy.Subject known = by.subjects().get(rights);
    if (known != null || now.realm() == null) {
      return known;
    }
    Policy.Subject found = Subjects.of(now.realm(), by.policy(), rights);
    if (found != null && by.subjects().size() < SUBJECTS_KEPT_MAX) {
      by.subjects().put(rights, found);
      if (by.excessBytes().addAndGet(rights.excessBytes()) > EXCESS_BYTES_MAX) {
        by.excessBytes().set(0);
        by.subjects().clear();
      }
    }
    return found;
  }

  private Present present() {
    Present known = present;
    long current = version.get();
    if (known != null && known.version() == current) {
      return known;
    }
    Present made = make(current, known);
    present = made;
    return made;
  }

  @SuppressWarnings("ReferenceEquality") // Changed rules are a new object.
  private Present make(long current, @Nullable Present before) {
    Realm found = realm.get();
    Rules rules = found == null ? Rules.NONE : found.effectiveRules();
    boolean open = found != null && !found.isSecurityEnabled();
    Policy policy;
    Policy named;
    GrantPrecedence precedence = found == null ? GrantPrecedence.DENY : found.grantPrecedence();
    if (before != null
        && before.rules() == rules
        && before.policy().policy().precedence() == precedence) {
      policy = before.policy().policy();
      named = before.named().policy();
    } else {
      policy = new Policy(rules.groups().values(), rules.grants(), precedence);
      named = ByName.of(policy);
    }
    return new Present(
        current,
        found,
        open,
        rules.groups().values().stream().anyMatch(group -> !group.limits().equals(Quotas.NONE)),
        rules,
        Compiled.of(policy),
        Compiled.of(named),
        new ConcurrentHashMap<>());
  }
}
