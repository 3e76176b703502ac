package io.starling.administration;

import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.durable.StoredDocuments;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.store.Key;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the realms of a backup, or one of its users, with the present state. */
final class Restore {
  private final AdminContext context;
  private final AdminCall call;
  private final List<RealmDocuments.Document> documents;
  private final Set<String> realms = new HashSet<>();
  private final Instant backedUp;
  private final @Nullable String username;

  /**
   * Reads the entries of a backup.
   *
   * @param username the only user to restore; null for whole realms
   */
  Restore(
      AdminContext context,
      AdminCall call,
      Map<Key, Map<String, byte[]>> entries,
      Instant backedUp,
      @Nullable String username) {
    this.context = context;
    this.call = call;
    this.backedUp = backedUp;
    this.username = username;
    documents = StoredDocuments.of(entries, context.routing());
    documents.forEach(document -> realms.add(String.valueOf(document.document().get("uri"))));
  }

  boolean includesDocumentsOf(String realm) {
    return username == null && realms.contains(realm);
  }

  /** Returns the differences, in the order in which they can be applied. */
  List<RealmDifference> compare(SecurityDirectory directory) {
    return RealmDocuments.readStored(
            documents,
            uri -> realms.contains(uri.text()) ? null : directory.realm(uri),
            context.maker())
        .realms()
        .stream()
        .map(
            saved ->
                username == null
                    ? difference(directory, saved, _ -> true)
                    : ofUser(directory, saved, username))
        .toList();
  }

  /** Changes a draft, and returns the changes. */
  List<Map<String, String>> apply(SecurityDirectory draft) {
    List<Map<String, String>> items = new ArrayList<>();
    for (RealmDifference difference : compare(draft)) {
      difference.apply(draft);
      call.remark(difference.findings(draft));
      String realm = difference.definition().uri().text();
      difference.items().forEach(item -> items.add(RealmSections.inRealm(realm, item)));
    }
    return items;
  }

  private RealmDifference ofUser(SecurityDirectory directory, RealmContent saved, String name) {
    Realm realm = RealmProcedures.existing(directory, saved.definition().uri());
    User user =
        saved.users().stream()
            .filter(each -> each.username().equals(name))
            .findAny()
            .orElseThrow(
                () ->
                    new AdminException(
                        "no_such_user",
                        "the backup has no user '" + name + "' in realm " + realm.uri()));
    Role role = new Role.OfUser(name);
    Set<String> authid = Set.of(name);
    RealmContent wanted =
        new RealmContent(
            realm
                .definition()
                .withTrustLevels(
                    levels ->
                        levels
                            .without(authid)
                            .with(saved.definition().routing().trustLevels(), authid)),
            List.of(inExistingGroups(user, realm)),
            List.of(),
            saved.sources().stream().filter(source -> source.who().equals(role)).toList(),
            saved.grants().stream().filter(grant -> grant.role().equals(role)).toList());
    return difference(directory, wanted, role::equals);
  }

  private User inExistingGroups(User user, Realm realm) {
    Set<String> existing = new HashSet<>();
    Set<String> missing = new TreeSet<>();
    user.groups()
        .forEach(name -> (realm.effectiveGroup(name) == null ? missing : existing).add(name));
    if (!missing.isEmpty()) {
      call.warn(
          user.username()
              + " was in groups that no longer exist: "
              + PartialDocument.some(missing));
    }
    return user.withGroups(existing);
  }

  /**
   * A user who is newer than the backup can be another person, and is deleted first. Overwriting
   * their credentials would give their tasks and messages to the earlier holder of the name.
   */
  private RealmDifference difference(
      SecurityDirectory directory, RealmContent wanted, Predicate<Role> prunes) {
    Uri uri = wanted.definition().uri();
    Realm realm = directory.realm(uri);
    boolean isCallersRealm = uri.equals(call.call().realm()); // A deletion could end this session.
    Set<String> namesakes = new TreeSet<>();
    Set<String> reverted = new TreeSet<>();
    for (User saved : wanted.users()) {
      String name = saved.username();
      User present = realm == null ? null : realm.user(name);
      if (!new Change.UserChanged(uri, name, present, saved, false).changesCredentials()) {
        continue;
      }
      if (!isCallersRealm && context.directory().isDeleted(uri, name, backedUp.toEpochMilli())) {
        namesakes.add(name);
      } else if (!saved.passwords().isEmpty() || !saved.authorizedKeys().isEmpty()) {
        reverted.add(name);
      }
    }
    if (!reverted.isEmpty()) {
      call.warn(
          uri
              + ": the restore brings back earlier passwords or keys of "
              + PartialDocument.some(reverted)
              + "; change any that were leaked");
    }
    return context.difference(directory, wanted, prunes, namesakes);
  }
}
