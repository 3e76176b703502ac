package io.starling.crossbar.convert;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts the {@code auth} of a transport to users, and to sources for its listener. */
final class Logins {

  private static final Set<String> METHODS =
      Set.of("anonymous", "ticket", "wampcra", "scram", "cryptosign", "tls");
  private static final int COOKIE_SECONDS = 7 * 86_400;

  private final ImportedNode node;
  private final List<ImportedRealm> realms;
  private final ImportedListener listener;
  private final @Nullable String path;

  /**
   * Prepares the logins of a listener.
   *
   * @param realms the realms of the transport's worker
   * @param path restricts the logins to a path of the listener; null for all its connections
   */
  Logins(
      ImportedNode node,
      List<ImportedRealm> realms,
      ImportedListener listener,
      @Nullable String path) {
    this.node = node;
    this.realms = realms;
    this.listener = listener;
    this.path = path;
  }

  void read(Section transport) {
    Section auth = transport.section("auth");
    if (auth.keys().isEmpty()) {
      admitAnonymous(transport, ImportedRealm.ANONYMOUS, null);
    }
    for (String method : auth.keys()) {
      if (METHODS.contains(method)) {
        readMethod(method, auth.section(method));
      } else if (method.equals("cookie")) {
        auth.skip(method);
        readCookie(transport);
      } else {
        auth.omit(
            method,
            "the login method " + method,
            "Use anonymous, ticket, wampcra, scram, cryptosign or tls. Proxy workers are not"
                + " needed.");
      }
    }
    if (transport.has("cookie") && !auth.has("cookie")) {
      transport.section("cookie").skipAll();
      transport.section("cookie").note("Starling sets no tracking cookie");
    }
  }

  private void readMethod(String method, Section config) {
    String type = config.text("type", "static");
    if (type.equals("dynamic")) {
      readDynamic(method, config);
    } else if (!type.equals("static")) {
      config.omit(
          "a " + method + " authenticator of type " + type,
          "Register the function as a procedure, and change the type to dynamic.");
    } else if (method.equals("anonymous")) {
      config.skip("realm"); // Crossbar.io ignores it too.
      admitAnonymous(
          config, config.text("role", ImportedRealm.ANONYMOUS), config.optionalText("authid"));
    } else if (method.equals("tls")) {
      config.omit(
          "principals that are identified by a certificate's fingerprint",
          "Starling identifies a certificate by its common name. Add a user for each name, and a"
              + " source for the method tls (docs/logins.md).");
    } else {
      readStatic(method, config);
    }
  }

  private void admitAnonymous(Section config, String role, @Nullable String authid) {
    for (ImportedRealm realm : realmsWith(role, config)) {
      realm.addSource(
          "anonymous",
          source("anonymous", "anonymous")
              .with("role", role.equals(ImportedRealm.ANONYMOUS) ? null : role)
              .with("authid", authid));
    }
  }

  private void readDynamic(String method, Section config) {
    String procedure = Realms.uri(config, "authenticator");
    String home = config.optionalText("authenticator-realm");
    String role = config.optionalText("default-role");
    config.skip("authenticator-role");
    if (home != null && realms.stream().noneMatch(realm -> realm.name().equals(home))) {
      config.omit(
          "an authenticator in the missing realm " + home, "Define the realm in this worker.");
      return;
    }
    for (ImportedRealm realm : realms) {
      realm.useRole(ImportedRealm.TRUSTED); // The authenticator can assign it.
      if (home == null || home.equals(realm.name())) {
        realm.addDecidingProcedure(procedure, config);
      }
      realm.addSource(
          method,
          source(method.equals("anonymous") ? "anonymous" : "all", method)
              .with("role", role != null && realm.useRole(role) ? role : null)
              .with("authenticator", Mapping.of("procedure", procedure).with("realm", home)));
    }
    if (home != null) {
      listener.offerDefaultRealm(home);
    }
    listener.passHeaders();
  }

  private void readStatic(String method, Section config) {
    if (config.has("trustroots")) {
      config.omit(
          "trustroots",
          "certificate chains for cryptosign",
          "List the clients' keys as principals.");
    }
    Section principals = config.section(method.equals("wampcra") ? "users" : "principals");
    String defaultRole = config.text("default-role", "");
    Map<ImportedRealm, List<String>> admitted = new LinkedHashMap<>();
    for (String name : principals.keys()) {
      Section principal = principals.section(name);
      if (!ImportedRealm.isUsableName(name)) {
        principal.omit(
            "the principal " + name + ", because its name is reserved or contains a slash",
            "Rename it.");
        continue;
      }
      String role = principal.text("role", defaultRole);
      String home = principal.optionalText("realm");
      ImportedUser user = new Principals(node).read(method, name, role, principal);
      for (ImportedRealm realm : realmsWith(role, principal)) {
        if (user != null
            && (home == null || home.equals(realm.name()))
            && add(user, realm, principal)) {
          admitted.computeIfAbsent(realm, _ -> new ArrayList<>()).add(name);
          if (home != null) {
            listener.offerDefaultRealm(home);
          }
        }
      }
    }
    admitted.forEach((realm, names) -> realm.addSource(method, source(names, method)));
  }

  private static boolean add(ImportedUser user, ImportedRealm realm, Section principal) {
    ImportedUser present = realm.user(user.name());
    ImportedUser merged = present == null ? user : present.merge(user);
    if (merged == null) {
      principal.omit(
          "a second principal named " + user.name() + ", with a different role or secret",
          "A user has one role, one password and one set of keys in a realm. Rename one principal,"
              + " or give both the same role and secret.");
      return false;
    }
    realm.putUser(merged);
    return true;
  }

  private void readCookie(Section transport) {
    if (!transport.has("cookie")) {
      return; // Without cookies, Crossbar.io never uses the method.
    }
    Section cookie = transport.section("cookie");
    int seconds = cookie.number("max_age", COOKIE_SECONDS);
    if (!node.rememberLogins(listener.name(), transport.section("auth"), seconds)) {
      cookie.omit(
          "cookie logins on a second port that has different login settings",
          "A cookie from one port would also be valid on the other. To accept that, add this"
              + " listener to openid.remember.listeners, and add a source for the method cookie.");
      return;
    }
    cookie.skip("name", "length", "store", "secure", "http_strict", "same_site");
    cookie.note(
        "of the cookie settings, only max_age is converted. Crossbar.io's cookies are not valid in"
            + " Starling, so users must log in again. Starling's cookie works only over wss:// or"
            + " on localhost. If a web page comes from another host or port, add its origin to"
            + " openid.remember.origins (docs/openid.md)");
    realms.forEach(realm -> realm.addSource("cookie", source("all", "cookie")));
  }

  private List<ImportedRealm> realmsWith(String role, Section user) {
    List<ImportedRealm> found = realms.stream().filter(realm -> realm.useRole(role)).toList();
    if (found.isEmpty()) {
      user.note("no realm has the role \"" + role + "\", so these clients cannot join");
    }
    return found;
  }

  private Mapping source(Object usernames, String method) {
    return Mapping.of("usernames", usernames)
        .with("authmethod", method)
        .with("listener", listener.name())
        .with("path", path);
  }
}
