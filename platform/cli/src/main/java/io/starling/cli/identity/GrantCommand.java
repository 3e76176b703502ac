package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandHelp;
import io.starling.cli.PageOptions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling grant}. */
@Command(name = "grant", description = "Lists, creates and revokes a realm's grants.")
public final class GrantCommand {
  static final String[] COLUMNS = {"roles", "effect", "permissions", "resources"};
  private static final String REALM = "REALM";

  /** The options that define a grant. */
  static final class Said {
    @Option(
        names = "--role",
        required = true,
        paramLabel = "ROLE",
        description =
            "A user, a group, 'all' or 'anonymous'. If a user and a group share a name,"
                + " write user/NAME or group/NAME. Repeatable.")
    private List<String> roles = List.of();

    @Option(
        names = "--permission",
        required = true,
        paramLabel = "PERMISSION",
        description =
            "A permission, such as wamp.call, wamp.register, wamp.publish or"
                + " wamp.subscribe. Repeatable.")
    private List<String> permissions = List.of();

    @Option(
        names = "--uri",
        required = true,
        paramLabel = "URI",
        description = "The URI that the grant applies to, or * for all URIs.")
    private String uri = "";

    @Option(
        names = "--match",
        paramLabel = "exact|prefix|wildcard|mqtt",
        description = "The match policy for the URI. Default: exact.")
    private @Nullable String match;

    @Option(
        names = "--deny",
        description = "Denies the permission. A denial overrides every grant.")
    private boolean deny;

    Map<String, Object> document() {
      return AdminOptions.given(
          "roles", roles,
          "permissions", permissions,
          "uri", uri,
          "match", uri.equals("*") ? match : match == null ? "exact" : match,
          "effect", deny ? "deny" : null);
    }
  }

  @Command(name = "list", description = "Lists the grants of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.list(
        "grant.list", List.of(realm), admin.withInherited(page.kwargs()), null, COLUMNS);
  }

  @Command(
      name = "create",
      description = "Grants or denies permissions.",
      footer =
          CommandHelp.EXAMPLE
              + "starling grant create shop --role ann --permission wamp.call --uri shop.add")
  int create(
      @Mixin AdminOptions admin, @Mixin Said said, @Parameters(paramLabel = REALM) String realm) {
    return admin.run("grant.create", List.of(realm, said.document()));
  }

  @Command(name = "revoke", description = "Revokes a grant or a denial.")
  int revoke(
      @Mixin AdminOptions admin, @Mixin Said said, @Parameters(paramLabel = REALM) String realm) {
    return admin.run("grant.revoke", List.of(realm, said.document()));
  }

  @Command(
      name = "explain",
      description = "Checks whether a user has a permission, and shows the deciding rule.")
  int explain(
      @Mixin AdminOptions admin,
      @Option(
              names = "--match",
              paramLabel = "exact|prefix|wildcard|mqtt",
              description = "The match policy for the URI. Default: exact.")
          @Nullable String match,
      @Option(
              names = "--group",
              paramLabel = "NAME",
              description =
                  "A group that the user's token or dynamic authenticator assigns. Can be repeated."
                      + " Default: the groups of the user's open sessions.")
          @Nullable List<String> groups,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "USER", description = "A user, or anonymous.") String user,
      @Parameters(paramLabel = "PERMISSION", description = "The permission, such as wamp.call.")
          String permission,
      @Parameters(paramLabel = "URI", description = "The procedure or topic.") String uri) {
    return admin.run(
        "rbac.explain",
        match == null
            ? List.of(realm, user, permission, uri)
            : List.of(realm, user, permission, uri, match),
        groups == null ? Map.of() : Map.of("groups", groups));
  }
}
