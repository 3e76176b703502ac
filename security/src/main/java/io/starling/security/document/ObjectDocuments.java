package io.starling.security.document;

import io.starling.router.port.HistorySettings;
import io.starling.security.directory.IneffectiveLogins;
import io.starling.security.directory.Realm;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.binding.Location;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads single objects for an existing realm, from the arguments of administration procedures. User
 * and group names must belong to that realm.
 *
 * <p>An update has only the changed keys, which are merged into the object's present form.
 *
 * <p>All methods throw {@link DocumentException} with all errors. Unknown keys are errors too.
 */
public final class ObjectDocuments {

  private final Realm realm;
  private final PasswordMaker maker;
  private final Consumer<DocumentProblem> remarks;

  /**
   * Creates a reader for the objects of a realm.
   *
   * @param maker hashes plain passwords
   * @param remarks gets advice about valid documents
   */
  public ObjectDocuments(Realm realm, PasswordMaker maker, Consumer<DocumentProblem> remarks) {
    this.realm = realm;
    this.maker = maker;
    this.remarks = remarks;
  }

  /** Reads a new user. */
  public User user(Map<String, ?> document) {
    return user(document, groups());
  }

  /** Reads an update of a user. The name cannot change, and a deleted group may stay. */
  public User user(User present, Map<String, ?> changes) {
    return changing(changes)
        .user(
            ObjectForms.changed(ObjectForms.user(present), changes, "username"),
            groups(present.groups()));
  }

  private User user(Map<String, ?> document, Names groups) {
    return read(
        document,
        section ->
            UserDocument.read(section, realm.uri(), groups, realm.effectiveMethods(), maker));
  }

  /** Reads a new group. */
  public Group group(Map<String, ?> document) {
    return read(document, RealmReading::group);
  }

  /** Reads an update of a group. The name cannot change. */
  public Group group(Group present, Map<String, ?> changes) {
    return changing(changes)
        .group(ObjectForms.changed(ObjectForms.group(present), changes, "name"));
  }

  /** Returns a reader that reports remarks only for the changed keys. */
  private ObjectDocuments changing(Map<String, ?> changes) {
    return new ObjectDocuments(
        realm,
        maker,
        remark -> {
          if (changes.containsKey(remark.path().split("[.\\[]", 2)[0])) {
            remarks.accept(remark);
          }
        });
  }

  /** Reads grants, one for each role and resource of the document. */
  public List<Grant> grants(Map<String, ?> document) {
    return read(document, section -> GrantDocument.read(section, names(), realm.compatibility()));
  }

  /** Reads grants to revoke. Permissions and URIs of existing grants skip the typo checks. */
  public List<Grant> revoked(Map<String, ?> document) {
    return read(
        document,
        section -> GrantDocument.read(section, names(), realm.compatibility(), this::isGranted));
  }

  private boolean isGranted(String text) {
    return realm.rules().grants().stream()
        .anyMatch(
            grant ->
                grant.permissions().contains(text) || grant.resource().uri().text().equals(text));
  }

  /** Reads sources, one for each user of the document. */
  public List<Source> sources(Map<String, ?> document) {
    List<Source> sources = read(document, section -> RealmReading.sources(section, names()));
    if (sources.stream().anyMatch(source -> OpenTrust.isNew(source, realm))) {
      throw new DocumentException(List.of(new DocumentProblem("cidr", OpenTrust.MISSING)));
    }
    IneffectiveLogins.ofSources(realm.definition(), realm.effectiveMethods(), sources)
        .forEach(warning -> remarks.accept(new DocumentProblem("", warning)));
    return sources;
  }

  /** Reads a history. If it exists, omitted keys keep their values. */
  public HistorySettings history(Map<String, ?> document) {
    HistorySettings said = read(document, HistoryDocument::readPartial);
    HistorySettings present = realm.definition().histories().find(said.match(), said.uri());
    if (present == null) {
      return read(document, HistoryDocument::read);
    }
    return read(ObjectForms.changedHistory(present, said, document), HistoryDocument::read);
  }

  private Names groups() {
    return groups(Set.of());
  }

  private Names groups(Set<String> kept) {
    return Names.exact("group", name -> realm.effectiveGroup(name) != null || kept.contains(name));
  }

  private RoleNames names() {
    return new RoleNames(Names.exact("user", name -> realm.user(name) != null), groups());
  }

  private <T> T read(Map<String, ?> document, Function<Location, @Nullable T> reader) {
    return DocumentException.withShortPaths(document, () -> readWithFullPaths(document, reader));
  }

  private <T> T readWithFullPaths(Map<String, ?> document, Function<Location, @Nullable T> reader) {
    Problems problems = new Problems();
    T read = reader.apply(problems.locate(document));
    problems.warnings().forEach(warning -> problems.error(warning.path(), warning.message()));
    problems.throwIfAny();
    problems.remarks().forEach(remarks);
    return Objects.requireNonNull(read);
  }
}
