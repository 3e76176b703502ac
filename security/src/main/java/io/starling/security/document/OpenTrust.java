package io.starling.security.document;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Source;
import io.starling.settings.binding.Location;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sources of the method {@code trust} that name no network, and so let anyone log in as their
 * users. A realm keeps such a source if it has one, but gets no new one.
 */
public final class OpenTrust {

  static final String MISSING =
      "missing; the method trust checks no proof, so name its clients' network, such as"
          + " 127.0.0.0/8";

  private OpenTrust() {}

  private static boolean is(Source source) {
    return source.method() == AuthMethod.TRUST && source.network() == null;
  }

  static boolean isNew(Source source, @Nullable Realm present) {
    return is(source)
        && (present == null
            || present.sources().stream().noneMatch(it -> it.place().equals(source.place())));
  }

  /** Returns the missing keys in a realm's document, if it would add such a source. */
  static List<Location> missingKeys(Location realm, List<Source> sources, @Nullable Realm present) {
    if (sources.stream().noneMatch(source -> isNew(source, present))) {
      return List.of();
    }
    return realm.child("sources").children().stream()
        .filter(source -> AuthMethod.TRUST.wireName().equals(source.child("authmethod").value()))
        .map(source -> source.child("cidr"))
        .filter(cidr -> cidr.value() == null)
        .toList();
  }

  /** Leaves out the sources that a configured realm must not add. */
  public static RealmContent withoutNew(RealmContent realm, SecurityDirectory directory) {
    Realm present = directory.realm(realm.definition().uri());
    return new RealmContent(
        realm.definition(),
        realm.users(),
        realm.groups(),
        realm.sources().stream().filter(source -> !isNew(source, present)).toList(),
        realm.grants(),
        realm.unresolved());
  }

  /** Returns an alarm text for each realm that has such a source. */
  public static Map<String, String> alarms(SecurityDirectory directory) {
    return directory.realms().stream()
        .filter(realm -> realm.sources().stream().anyMatch(OpenTrust::is))
        .collect(
            Collectors.toMap(
                realm -> realm.uri().text(),
                _ ->
                    "a source of the method trust has no cidr, so clients from any address log in"
                        + " without proof; delete it, and add it again with a cidr"));
  }
}
