package io.starling.security.document;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.MissingRegisterGrants;
import io.starling.security.directory.Realm;
import io.starling.security.model.DecidingProcedure;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a set of realm documents that belong together.
 *
 * <pre>{@code
 * RealmDocuments read =
 *     RealmDocuments.read(
 *         List.of(new RealmDocuments.Document(map, RealmSettings.lenient(uri))), maker);
 * read.realms().forEach(directory::merge);
 * }</pre>
 */
public final class RealmDocuments {

  static final String TICKET_CLOSE = "ticket_close_on_expiry";

  private final List<RealmContent> realms;
  private final Problems problems;
  private final List<DocumentProblem> mistakes;

  private RealmDocuments(
      List<RealmContent> realms, Problems problems, List<DocumentProblem> mistakes) {
    this.mistakes = mistakes;
    this.realms = realms;
    this.problems = problems;
  }

  /**
   * A realm as it is written.
   *
   * @param document its keys, including {@code uri}
   * @param routing the routing settings and histories to use if the document has none
   */
  public record Document(Map<String, Object> document, RealmSettings routing) {}

  /** Returns the realms in dependency order. */
  public List<RealmContent> realms() {
    return realms;
  }

  /** Returns the warnings, such as unknown keys. */
  public List<DocumentProblem> warnings() {
    return problems.warnings();
  }

  /** Returns advice about valid documents. */
  public List<DocumentProblem> remarks() {
    return problems.remarks();
  }

  /** Returns the errors that must not keep a node from starting with its configuration. */
  public List<DocumentProblem> mistakes() {
    return mistakes;
  }

  /**
   * Reads documents. Paths of problems begin with the position of the document, as in {@code
   * [2].users[0].groups[1]}.
   *
   * @param maker hashes plain passwords; called concurrently for several users
   * @throws DocumentException with all errors
   */
  public static RealmDocuments read(List<Document> documents, PasswordMaker maker) {
    return readFile(documents, maker).valid();
  }

  /**
   * Reads the document of one realm. It may refer to existing realms, and to the realm's existing
   * users and groups. Paths of problems begin with its keys.
   *
   * @param stored finds the realms as they are now, including the one that the document replaces
   * @param present finds those that stay when the document is applied
   */
  public static RealmDocuments read(
      Document document,
      Function<Uri, @Nullable Realm> stored,
      Function<Uri, @Nullable Realm> present,
      PasswordMaker maker) {
    Problems problems = new Problems();
    Location top = problems.locate(document.document());
    return read(List.of(document), _ -> top, stored, present, maker, problems).strict().valid();
  }

  /** Reads documents built from stored objects, even if they would be refused today. */
  public static RealmDocuments readStored(
      List<Document> documents, Function<Uri, @Nullable Realm> present, PasswordMaker maker) {
    return read(documents, present, present, maker, Problems.ofStored()).valid();
  }

  /** Returns everything for which a node without realms would refuse to apply the documents. */
  public static List<DocumentProblem> check(
      List<Document> documents, Consumer<DocumentProblem> remarks) {
    PasswordMaker none = new SecretPasswords((_, _) -> List.of(), name -> name);
    RealmDocuments read = readFile(documents, none).strict();
    read.remarks().forEach(remarks);
    return Stream.concat(read.problems.errors().stream(), read.warnings().stream()).toList();
  }

  /** Reads documents that stand alone, and remarks on what they lack together. */
  private static RealmDocuments readFile(List<Document> documents, PasswordMaker maker) {
    RealmDocuments read = read(documents, _ -> null, _ -> null, maker, new Problems());
    List<String> uris =
        documents.stream().map(it -> String.valueOf(it.document().get("uri"))).toList();
    for (DecidingProcedure procedure : MissingRegisterGrants.in(read.realms)) {
      read.problems.remark(
          "[" + uris.indexOf(procedure.realm().text()) + "]",
          MissingRegisterGrants.describe(procedure));
    }
    return read;
  }

  private RealmDocuments strict() {
    mistakes.forEach(mistake -> problems.error(mistake.path(), mistake.message()));
    return this;
  }

  private RealmDocuments valid() {
    problems.throwIfAny();
    return this;
  }

  private static RealmDocuments read(
      List<Document> documents,
      Function<Uri, @Nullable Realm> stored,
      Function<Uri, @Nullable Realm> present,
      PasswordMaker maker,
      Problems problems) {
    Location all = problems.locate(documents.stream().map(Document::document).toList());
    return read(documents, all::item, stored, present, maker, problems);
  }

  private static RealmDocuments read(
      List<Document> documents,
      IntFunction<Location> locations,
      Function<Uri, @Nullable Realm> stored,
      Function<Uri, @Nullable Realm> present,
      PasswordMaker maker,
      Problems problems) {
    List<RealmReading> readings = new ArrayList<>();
    Map<Uri, RealmReading> byUri = new HashMap<>();
    for (int i = 0; i < documents.size(); i++) {
      Location section = locations.apply(i);
      RealmReading reading =
          new RealmReading(section, documents.get(i).routing(), present, problems.isStored());
      readings.add(reading);
      if (reading.definition != null
          && byUri.putIfAbsent(reading.definition.uri(), reading) != null) {
        section.error("uri", reading.definition.uri() + " is defined twice");
      }
    }
    List<RealmContent> realms = new ArrayList<>();
    List<DocumentProblem> mistakes = new ArrayList<>();
    for (int i = 0; i < readings.size(); i++) {
      RealmContent realm = readings.get(i).content(uri -> dependency(uri, byUri, present), maker);
      if (realm != null) {
        realms.add(realm);
        OpenTrust.missingKeys(
                locations.apply(i), realm.sources(), stored.apply(realm.definition().uri()))
            .forEach(key -> mistakes.add(new DocumentProblem(key.toString(), OpenTrust.MISSING)));
      }
    }
    realms.sort(Comparator.comparingInt(RealmDocuments::dependence));
    return new RealmDocuments(List.copyOf(realms), problems, List.copyOf(mistakes));
  }

  /** Returns the password records in a user's document, which must have no plain password. */
  public static List<PasswordRecord> passwords(Map<String, Object> user) {
    Problems problems = new Problems();
    List<PasswordRecord> records =
        PasswordDocument.read(
            problems.locate(user), "password", List.of(), (text, methods) -> List.of());
    problems.throwIfAny();
    return records;
  }

  /** Returns a key's URI; null if there is no valid one. */
  static @Nullable Uri uri(@Nullable String text, Location at, String key) {
    if (text != null && !Uri.of(text).isValid(UriRule.LOOSE)) {
      at.error(key, "'" + text + "' is not a URI; write it like com.example.name");
      return null;
    }
    return text == null ? null : Uri.of(text);
  }

  /** Warns of lists without items, which apply to nobody or nothing. */
  static void warnIfEmpty(Location at, String... keys) {
    for (String key : keys) {
      if (List.of().equals(at.child(key).value())) {
        at.report(Severity.WARNING, key, "is empty, so this section has no effect");
      }
    }
  }

  private static @Nullable Dependency dependency(
      Uri uri, Map<Uri, RealmReading> read, Function<Uri, @Nullable Realm> present) {
    RealmReading among = read.get(uri);
    if (among != null) {
      return among;
    }
    Realm realm = present.apply(uri);
    return realm == null ? null : new Present(realm);
  }

  /** A realm that others may depend upon. */
  interface Dependency {

    /** Returns its definition; null if that is invalid. */
    @Nullable RealmDefinition definition();

    /** Returns the names of its groups. */
    Set<String> groups();
  }

  record Present(Realm realm) implements Dependency {

    @Override
    public RealmDefinition definition() {
      return realm.definition();
    }

    @Override
    public Set<String> groups() {
      return realm.effectiveRules().groups().keySet();
    }
  }

  /** Sorts single sign-on realms first, then prototypes, which can use one, then the rest. */
  private static int dependence(RealmContent realm) {
    RealmDefinition definition = realm.definition();
    return definition.ssoRealm() ? 0 : definition.prototype() ? 1 : 2;
  }
}
