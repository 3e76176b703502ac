package io.starling.security.directory;

import io.starling.security.model.DecidingProcedure;
import io.starling.security.model.Grant;
import io.starling.security.model.Permission;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Resource;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the dynamic authenticators and authorizers that no client may register. */
public final class MissingRegisterGrants {

  private MissingRegisterGrants() {}

  /** Searches the realms of one file. A procedure of a realm outside the file is not reported. */
  public static List<DecidingProcedure> in(List<RealmContent> file) {
    Map<Uri, Realm> realms = new HashMap<>();
    for (RealmContent content : file) {
      Realm realm = new Realm(content.definition(), realms::get);
      realm.setRules(new Rules(Map.of(), content.grants()));
      realm.setSources(content.sources());
      realms.put(realm.uri(), realm);
    }
    return among(realms.values(), realms::get);
  }

  /** Searches all realms. */
  public static List<DecidingProcedure> in(SecurityDirectory directory) {
    return among(directory.realms(), directory::realm);
  }

  private static List<DecidingProcedure> among(
      Collection<Realm> realms, Function<Uri, @Nullable Realm> byUri) {
    return realms.stream()
        .filter(Realm::allowsConnections)
        .flatMap(realm -> realm.decidingProcedures().stream())
        .distinct()
        .filter(procedure -> lacksGrant(byUri.apply(procedure.realm()), procedure.uri()))
        .sorted(Comparator.comparing(MissingRegisterGrants::describe))
        .toList();
  }

  private static boolean lacksGrant(@Nullable Realm realm, Uri procedure) {
    Resource exact = new Resource(procedure, MatchPolicy.EXACT);
    return realm != null
        && !realm.isOrphan()
        && realm.isSecurityEnabled()
        && realm.effectiveRules().grants().stream()
            .filter(grant -> grant.effect() == Grant.Effect.ALLOW && grant.resource().equals(exact))
            .noneMatch(grant -> grant.permissions().contains(Permission.REGISTER));
  }

  /** Names the grant that is missing. */
  public static String describe(DecidingProcedure procedure) {
    return "no client may register a dynamic authenticator or authorizer in "
        + procedure.realm()
        + "; unless a bridge, connector or tool server provides it, give its backend a"
        + " wamp.register grant on the exact URI "
        + procedure.uri();
  }
}
