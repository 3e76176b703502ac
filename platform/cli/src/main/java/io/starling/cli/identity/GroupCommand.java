package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.Named;
import io.starling.cli.PageOptions;
import io.starling.documents.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling group}. */
@Command(name = "group", description = "Lists, creates, changes and deletes groups of a realm.")
public final class GroupCommand {
  private static final String REALM = "REALM";

  /** The options that define a group. */
  static final class Said {
    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description = "A parent group, whose permissions this group's members inherit. Repeatable.")
    private List<String> groups = List.of();

    @Option(
        names = "--meta",
        paramLabel = "JSON",
        description = "A JSON object with application-defined data.")
    private @Nullable String meta;

    @Option(
        names = "--limits",
        paramLabel = "JSON",
        description = "A JSON object with the limits of this group's members.")
    private @Nullable String limits;

    Map<String, Object> document() {
      return AdminOptions.given(
          "groups",
          groups,
          "meta",
          meta == null ? null : Json.read(meta),
          "limits",
          limits == null ? null : Json.read(limits));
    }
  }

  @Command(name = "list", description = "Lists the groups of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.list(
        "group.list",
        List.of(realm),
        admin.withInherited(page.kwargs()),
        "name",
        "name",
        "groups",
        "meta");
  }

  @Command(name = "get", description = "Shows a group.")
  int get(@Mixin AdminOptions admin, @Mixin Named group) {
    return admin.run("group.get", group.args(), admin.withInherited(Map.of()));
  }

  @Command(name = "add", description = "Creates a group.")
  int add(@Mixin AdminOptions admin, @Mixin Said said, @Mixin Named group) {
    Map<String, Object> document = new LinkedHashMap<>(said.document());
    document.put("name", group.name());
    return admin.run("group.add", List.of(group.realm(), document));
  }

  @Command(name = "update", description = "Changes a group. Each option replaces the old value.")
  int update(@Mixin AdminOptions admin, @Mixin Said said, @Mixin Named group) {
    return admin.run("group.update", group.and(said.document()));
  }

  @Command(name = "delete", description = "Deletes a group with its grants and memberships.")
  int delete(@Mixin AdminOptions admin, @Mixin Named group) {
    return admin.run("group.delete", group.args());
  }

  @Command(name = "grants", description = "Lists the grants that a group gives its members.")
  int grants(@Mixin AdminOptions admin, @Mixin PageOptions page, @Mixin Named group) {
    return admin.run("group.grants", group.args(), page.onePage(), GrantCommand.COLUMNS);
  }
}
