package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.Documents;
import io.starling.cli.ExitCode;
import io.starling.cli.PageOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling realm}. */
@Command(
    name = "realm",
    description = "Lists, creates, changes and deletes realms.",
    subcommands = RealmCheckCommand.class)
public final class RealmCommand {
  private static final String[] COLUMNS = {
    "uri", "security_status", "allow_connections", "authmethods", "prototype_uri", "description"
  };

  /** The options that define a realm. */
  static final class Said {
    @Option(
        names = "--file",
        description = "A YAML or JSON file that defines the realm, or - for standard input.")
    private @Nullable Path file;

    @Option(names = "--description", description = "A human-readable description.")
    private @Nullable String description;

    @Option(
        names = "--auth",
        paramLabel = "METHOD",
        description = "A login method that clients can use. Repeatable.")
    private List<String> methods = List.of();

    @Option(names = "--prototype", paramLabel = "URI", description = "The realm to inherit from.")
    private @Nullable String prototype;

    @Option(names = "--sso", paramLabel = "URI", description = "The single sign-on realm.")
    private @Nullable String sso;

    @Option(
        names = "--allow-connections",
        paramLabel = "true|false",
        arity = "1",
        description = "Whether clients can join.")
    private @Nullable Boolean allowConnections;

    Map<String, @Nullable Object> document(@Nullable String uri) {
      Map<String, @Nullable Object> document =
          new LinkedHashMap<>(file == null ? Map.of() : Documents.one(file));
      if (uri != null) {
        document.put("uri", uri);
      }
      document.putAll(
          AdminOptions.given(
              "description", description,
              "authmethods", methods,
              "prototype_uri", prototype,
              "sso_realm_uri", sso,
              "allow_connections", allowConnections));
      return document;
    }
  }

  @Command(name = "list", description = "Lists the realms.")
  int list(@Mixin AdminOptions admin, @Mixin PageOptions page) {
    return admin.list("realm.list", List.of(), page.kwargs(), "uri", COLUMNS);
  }

  @Command(name = "get", description = "Shows a realm.")
  int get(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String uri) {
    return admin.run("realm.get", List.of(uri));
  }

  @Command(
      name = "create",
      description = "Creates a realm, including everything defined in the file.")
  int create(
      @Mixin AdminOptions admin, @Mixin Said said, @Parameters(paramLabel = "REALM") String uri) {
    return admin.run("realm.create", List.of(said.document(uri)));
  }

  @Command(
      name = "update",
      description =
          "Changes a realm's settings, and adds or replaces the users, groups, sources"
              + " and grants in the file.")
  int update(
      @Mixin AdminOptions admin,
      @Mixin Said said,
      @Option(
              names = "--force",
              description = "Takes a history off the disk even if it has events.")
          boolean force,
      @Parameters(paramLabel = "REALM") String uri) {
    return admin.run(
        "realm.update",
        List.of(uri, said.document(null)),
        AdminOptions.given("force", force ? true : null));
  }

  @Command(
      name = "delete",
      description = "Deletes a realm and everything in it, and closes its sessions.")
  int delete(
      @Mixin AdminOptions admin,
      @Option(
              names = "--force",
              description =
                  "Deletes the realm even if it has users, events, tasks or queued messages.")
          boolean force,
      @Parameters(paramLabel = "REALM") String uri) {
    try (AdminOptions.Session session = admin.session()) {
      session.call(
          "realm.delete",
          List.of(uri),
          force ? Map.of("force", true) : Map.of(),
          error -> error.replace("force=true", "--force"));
    }
    return ExitCode.DONE;
  }

  @Command(
      name = "secure",
      description = "Enables security. Clients must log in, and can do only what they are granted.")
  int secure(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String uri) {
    return admin.run("realm.security.enable", List.of(uri));
  }

  @Command(name = "open", description = "Disables security. Any client can join and do anything.")
  int open(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String uri) {
    return admin.run("realm.security.disable", List.of(uri));
  }
}
