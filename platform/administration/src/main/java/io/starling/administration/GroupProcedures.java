package io.starling.administration;

import io.starling.router.port.Quotas;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectDocuments;
import io.starling.security.model.Group;
import io.starling.security.model.Role;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.group.*}. */
final class GroupProcedures extends MemberProcedures<Group> {

  private final Uri masterRealm;

  GroupProcedures(AdminContext context, Uri masterRealm) {
    super(context, "group", "name", Views.GROUP_SHAPE);
    this.masterRealm = masterRealm;
  }

  @Override
  @Nullable Group find(Realm realm, String name) {
    return realm.rules().groups().get(name);
  }

  @Override
  @Nullable Group findInherited(Realm realm, String name) {
    Realm prototype = realm.prototype();
    return prototype == null ? null : find(prototype, name);
  }

  @Override
  Argument[] readKeywords() {
    return new Argument[] {Argument.flag(InheritedRules.KEYWORD)};
  }

  @Override
  Object get(AdminCall call) {
    Group group = InheritedRules.groups(call).get(call.text(0));
    return InheritedRules.group(call, group == null ? named(call) : group);
  }

  @Override
  List<Map<String, @Nullable Object>> list(AdminCall call) {
    return Pages.of(
        call,
        InheritedRules.groups(call).values().stream().filter(listed(call)),
        Group::name,
        group -> InheritedRules.group(call, group));
  }

  @Override
  String nameOf(Group group) {
    return group.name();
  }

  @Override
  Role roleOf(Group group) {
    return new Role.OfGroup(group.name());
  }

  @Override
  Set<String> groupsOf(Group group) {
    return group.groups();
  }

  @Override
  Map<String, @Nullable Object> view(Group group) {
    return Views.group(group);
  }

  @Override
  Group read(ObjectDocuments documents, Map<String, @Nullable Object> document) {
    return documents.group(document);
  }

  @Override
  Group changed(ObjectDocuments documents, Group group, Map<String, ?> changes) {
    return documents.group(group, changes);
  }

  @Override
  Group withGroups(ObjectDocuments documents, Group group, Set<String> groups) {
    return group.withGroups(groups);
  }

  @Override
  void authorize(AdminCall call, @Nullable Group before, @Nullable Group after) {
    if (!call.call().realm().equals(masterRealm) && !limitsOf(before).equals(limitsOf(after))) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "only sessions of the master realm can change a group's limits, or delete a group that"
              + " has limits");
    }
  }

  private static Quotas limitsOf(@Nullable Group group) {
    return group == null ? Quotas.NONE : group.limits();
  }

  @Override
  void put(SecurityDirectory draft, Uri realm, Group group) {
    draft.putGroup(realm, group);
  }

  @Override
  void remove(SecurityDirectory draft, Uri realm, String name) {
    draft.removeGroup(realm, name);
  }
}
