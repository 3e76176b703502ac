package io.starling.administration;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.Fate;
import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.authorization.Explanation;
import io.starling.security.authorization.Question;
import io.starling.security.authorization.StrictGrant;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks whether a user can log in to a realm, and whether they have a permission. */
record WhyAccess(Realm realm, RightsProcedures rights, ExternalUsers externals) {

  private static final String ANONYMOUS = "anonymous";
  private static final String ADD_SOURCE =
      "add a source for one of the realm's authmethods with `starling source add`";

  /**
   * Adds the login check and the permission checks of a caller or publisher to a report.
   *
   * @param address where the sender logs in from; null if that is not asked
   * @param groups the sender's groups as an external user, one set for each kind of session
   */
  void checkSender(
      String name,
      @Nullable InetAddress address,
      List<Set<String>> groups,
      String permission,
      Uri uri,
      WhyReport report) {
    if (!realm.isSecurityEnabled()) {
      report.require(
          Check.passes("right", "security is off in " + realm + ", so everything is allowed"));
      return;
    }
    Check login = groups.isEmpty() || !realm.allowsConnections() ? login(name) : external(name);
    report.require(login);
    if (address != null && login.holds()) {
      report.require(source(name, address));
    }
    List<Check> permissions = permissions(name, groups, permission, uri);
    permissions.forEach(report::require);
    if (permissions.isEmpty() && login.holds()) {
      report.leaveOpen(
          Check.fails(
              "right",
              name
                  + " has no open session, so their groups are unknown: groups are assigned at"
                  + " login",
              "name the groups with --group, or ask again while " + name + " is connected"));
    }
  }

  /** Returns the permission checks of any user; none if the user's groups are unknown. */
  List<Check> permissions(String name, String permission, Uri uri) {
    return permissions(name, externals.groupsInSessions(realm, name), permission, uri);
  }

  private List<Check> permissions(
      String name, List<Set<String>> groups, String permission, Uri uri) {
    Question question = new Question(permission, uri, MatchPolicy.EXACT);
    if (!groups.isEmpty()) {
      return groups.stream().map(each -> permissionOfGroups(name, each, question)).toList();
    }
    return knows(name)
        ? List.of(permission(RightsProcedures.rights(realm, name), name, question))
        : List.of();
  }

  /** Returns a user's rights. An external user has the first of the assumed sets of groups. */
  Rights rightsOf(String name, List<Set<String>> groups) {
    return groups.isEmpty() && knows(name)
        ? RightsProcedures.rights(realm, name)
        : Rights.vouched(name, groups.isEmpty() ? Set.of() : groups.getFirst());
  }

  private Check permissionOfGroups(String name, Set<String> groups, Question question) {
    String grantee = BindingDenials.chosen(groups).stream().findFirst().orElse("GROUP");
    Check check = permission(Rights.vouched(name, groups), grantee, question);
    return check.withText(check.text() + ", assuming the groups " + String.join(", ", groups));
  }

  private static Check external(String name) {
    return Check.passes("login", name + " is authenticated by an external provider");
  }

  /** Returns whether the realm's grants decide what a user may do. */
  boolean knows(String name) {
    return name.equals(ANONYMOUS) || realm.userByNameOrAlias(name) != null;
  }

  Check login(String name) {
    User user = realm.userByNameOrAlias(name);
    if (!realm.allowsConnections()) {
      return Check.fails(
          "login",
          "the realm does not accept connections",
          "starling realm update " + realm + " --allow-connections true");
    }
    if (user != null) {
      return login(name, user);
    }
    if (name.equals(ANONYMOUS)) {
      return admitsAnonymous()
          ? mayLogIn(name)
          : Check.fails(
              "login",
              realm + " does not admit anonymous clients",
              "name a user, or add anonymous to the authmethods and the sources of the realm");
    }
    if (hasExternalUsers()) {
      return Check.passes(
          "login",
          name
              + " is not a stored user, but an external provider may authenticate them and assign"
              + " permissions");
    }
    return realm.isSecurityEnabled()
        ? Check.fails(
            "login",
            "there is no user " + name + " in " + realm,
            "starling user add " + realm + " " + name + ", or name another realm with --realm")
        : mayLogIn(name);
  }

  private Check login(String name, User user) {
    if (!realm.isEnabled(user)) {
      return Check.fails(
          "login", name + " is disabled", "starling user enable " + realm + " " + name);
    }
    if (realm.isSecurityEnabled() && !hasExternalUsers() && !hasSource(user)) {
      return Check.fails("login", "no source of " + realm + " admits " + name, ADD_SOURCE);
    }
    List<MissingHashes.Gap> gaps = MissingHashes.of(realm, user);
    if (gaps.isEmpty()) {
      return mayLogIn(name);
    }
    List<AuthMethod> unusable = gaps.stream().map(MissingHashes.Gap::method).toList();
    String reason =
        "their password has no hash for "
            + String.join(" or ", unusable.stream().map(AuthMethod::wireName).toList());
    String remedy = gaps.getFirst().remedy();
    boolean hasOtherMethod =
        realm
            .usableSources(new Role.OfUser(user.username()))
            .map(Source::method)
            .anyMatch(method -> method != AuthMethod.ANONYMOUS && !unusable.contains(method));
    return hasOtherMethod
        ? Check.passes("login", name + " may log in, but " + reason + "; " + remedy)
        : Check.fails("login", name + " cannot log in, because " + reason, remedy);
  }

  private static Check mayLogIn(String name) {
    return Check.passes("login", name + " may log in");
  }

  private boolean hasSource(User user) {
    return realm.usableSources(new Role.OfUser(user.username())).findAny().isPresent();
  }

  private Check source(String name, InetAddress address) {
    String who = name + " from " + address.getHostAddress();
    List<String> ways =
        sourcesOf(name)
            .filter(source -> source.covers(address))
            .map(WhyAccess::way)
            .distinct()
            .toList();
    return ways.isEmpty()
        ? Check.fails(
            "source",
            "no source admits " + who + " by a login method that the realm allows",
            ADD_SOURCE)
        : Check.passes("source", "sources admit " + who + " by " + String.join(", ", ways));
  }

  private Stream<Source> sourcesOf(String name) {
    User user = realm.userByNameOrAlias(name);
    if (user == null && name.equals(ANONYMOUS)) {
      return realm
          .usableSources(Role.ANONYMOUS)
          .filter(source -> source.method() == AuthMethod.ANONYMOUS);
    }
    return realm
        .usableSources(new Role.OfUser(user == null ? name : user.username()))
        .filter(source -> source.method() != AuthMethod.ANONYMOUS)
        .filter(source -> user == null || !source.admitsCertificatesWithoutAccount());
  }

  private static String way(Source source) {
    ListenerLogin login = source.login();
    return source.method().wireName()
        + (login == null ? "" : " on the listener " + login.endpoint());
  }

  private boolean admitsAnonymous() {
    return !realm.isSecurityEnabled()
        || !realm.authenticators().isEmpty()
        || (realm.effectiveMethods().contains(AuthMethod.ANONYMOUS)
            && realm.effectiveSources(Role.ANONYMOUS).stream()
                .anyMatch(source -> source.method() == AuthMethod.ANONYMOUS));
  }

  private boolean hasExternalUsers() {
    return ExternalUsers.canExistIn(realm);
  }

  /** {@code grantee} is the user or group to which the remedy grants the permission. */
  private Check permission(Rights subject, String grantee, Question question) {
    RightsProcedures.Judgement judgement = rights.judge(realm, subject, question);
    Explanation why = judgement.why();
    StrictGrant lacking = judgement.lacking();
    Question missing = lacking == null ? question : lacking.question();
    String grant =
        "starling grant create "
            + realm
            + " --role "
            + grantee
            + " --permission "
            + missing.permission()
            + " --uri "
            + missing.uri();
    DynamicAuthorizer dynamic =
        switch (judgement.decision()) {
          case ASK -> Subjects.authorizer(realm, subject);
          case ALLOW, DENY -> null;
        };
    if (lacking != null && dynamic == null && why.outcome() == Explanation.Outcome.NOT_GRANTED) {
      return refused(describe(lacking), grant);
    } else if (why.outcome() == Explanation.Outcome.NO_GRANT_NEEDED) {
      return Check.passes("right", "the procedure needs no grant");
    } else if (why.isAllowed()) {
      return Check.passes("right", "there is a grant to " + decidingRule(why));
    } else if (why.outcome() == Explanation.Outcome.DENIED) {
      return refused(
          "there is a denial for " + decidingRule(why),
          "find the denial with `starling grant list "
              + realm
              + "`, and remove it with `starling grant revoke`");
    } else if (why.outcome() == Explanation.Outcome.MALFORMED) {
      return Check.fails("right", Fate.INVALID_URI.text(), Fate.INVALID_URI);
    }
    return dynamic == null
        ? refused("no grant allows it", grant)
        : Check.passes(
            "right",
            "no grant applies, so the authorizer " + dynamic.procedure() + " decides each request");
  }

  private String describe(StrictGrant lacking) {
    String protector = rights.protector(realm, lacking.procedure());
    return protector == null
        ? "it needs " + lacking.describe()
        : protector + " protects the procedure, and no grant names its exact URI";
  }

  private static Check refused(String text, String remedy) {
    return Check.fails("right", text, remedy).causedBy(Fate.NOT_AUTHORIZED);
  }

  private String decidingRule(Explanation why) {
    return why.rule()
        .map(rule -> rule.grant())
        .map(
            grant ->
                grant.role()
                    + " on "
                    + (grant.resource().uri().text().isEmpty()
                        ? "everything"
                        : grant.resource().uri())
                    + " ("
                    + grant.resource().match().wireName()
                    + ")"
                    + (InheritedRules.effectiveGrant(realm)
                            .apply(grant)
                            .containsKey(InheritedRules.FROM)
                        ? ", inherited from " + realm.prototype()
                        : ""))
        .orElse("");
  }
}
