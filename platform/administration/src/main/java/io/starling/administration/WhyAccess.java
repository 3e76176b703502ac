package io.starling.administration;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.Fate;
import io.starling.security.authorization.Explanation;
import io.starling.security.authorization.Question;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;

/** Checks whether a user can log in to a realm, and whether they have a permission. */
record WhyAccess(Realm realm, RightsProcedures rights) {

  private static final String ANONYMOUS = "anonymous";

  /** Returns the login check, followed by the permission check if the realm knows the user. */
  List<Check> ofSender(String name, String permission, Uri uri) {
    if (!realm.isSecurityEnabled()) {
      return List.of(permission(name, permission, uri));
    }
    return knows(name)
        ? List.of(login(name), permission(name, permission, uri))
        : List.of(login(name));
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
      return Check.fails(
          "login",
          "no source of " + realm + " admits " + name,
          "add a source for one of the realm's authmethods with `starling source add`");
    }
    return mayLogIn(name);
  }

  private static Check mayLogIn(String name) {
    return Check.passes("login", name + " may log in");
  }

  private boolean hasSource(User user) {
    return realm.effectiveSources(new Role.OfUser(user.username())).stream()
        .anyMatch(source -> realm.effectiveMethods().contains(source.method()));
  }

  private boolean admitsAnonymous() {
    return !realm.isSecurityEnabled()
        || realm.authenticator() != null
        || (realm.effectiveMethods().contains(AuthMethod.ANONYMOUS)
            && realm.effectiveSources(Role.ANONYMOUS).stream()
                .anyMatch(source -> source.method() == AuthMethod.ANONYMOUS));
  }

  private boolean hasExternalUsers() {
    return realm.authenticator() != null || !realm.effectiveOAuth().issuers().isEmpty();
  }

  Check permission(String name, String permission, Uri uri) {
    if (!realm.isSecurityEnabled()) {
      return Check.passes("right", "security is off in " + realm + ", so everything is allowed");
    }
    Question question = new Question(permission, uri, MatchPolicy.EXACT);
    Explanation why = rights.explain(realm, name, question);
    String protector = rights.protector(realm, question);
    String grant =
        "starling grant create "
            + realm
            + " --role "
            + name
            + " --permission "
            + permission
            + " --uri "
            + uri;
    DynamicAuthorizer dynamic = realm.authorizer();
    if (protector != null && why.outcome() == Explanation.Outcome.NOT_GRANTED) {
      return refused(
          protector + " protects the procedure, and no grant is on exactly its URI", grant);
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
        : Check.passes("right", "no grant says so; " + dynamic.procedure() + " is asked each time");
  }

  private static Check refused(String text, String remedy) {
    return Check.fails("right", text, remedy).causedBy(Fate.NOT_AUTHORIZED);
  }

  private static String decidingRule(Explanation why) {
    return why.rule()
        .map(rule -> rule.grant())
        .map(
            grant ->
                grant.role()
                    + " on "
                    + grant.resource().uri()
                    + " ("
                    + grant.resource().match().wireName()
                    + ")")
        .orElse("");
  }
}
