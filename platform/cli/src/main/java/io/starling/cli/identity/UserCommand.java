package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandHelp;
import io.starling.cli.Documents;
import io.starling.cli.Named;
import io.starling.cli.PageOptions;
import io.starling.cli.Prompt;
import io.starling.documents.json.Json;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling user}. */
@Command(
    name = "user",
    description = "Lists, creates, changes and deletes users of a realm.",
    subcommands = SecretCommand.class)
public final class UserCommand {
  private static final String[] COLUMNS = {
    "username", "enabled", "groups", "aliases", "has_password", "has_authorized_keys"
  };
  private static final String REALM = "REALM";

  /** The options that define a user. */
  static final class Said {
    @Option(
        names = "--file",
        description = "A YAML or JSON file that defines the user, or - for standard input.")
    private @Nullable Path file;

    @Option(
        names = "--password-file",
        paramLabel = "FILE",
        description = "A file whose first line is the password, or - for standard input.")
    private @Nullable Path passwordFile;

    @Option(names = "--ask-password", description = "Prompts for the password.")
    private boolean asksPassword;

    @Option(
        names = "--key",
        paramLabel = "HEX",
        description = "A public key for cryptosign. Repeatable.")
    private List<String> keys = List.of();

    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description = "A group that the user belongs to. Repeatable.")
    private List<String> groups = List.of();

    @Option(
        names = "--meta",
        paramLabel = "JSON",
        description = "A JSON object with application-defined data.")
    private @Nullable String meta;

    Map<String, @Nullable Object> document(AdminOptions admin, @Nullable String name) {
      Map<String, @Nullable Object> document =
          new LinkedHashMap<>(file == null ? Map.of() : Documents.one(file));
      if (name != null) {
        document.put("username", name);
      }
      document.putAll(
          AdminOptions.given(
              "password",
              password(admin),
              "authorized_keys",
              keys,
              "groups",
              groups,
              "meta",
              meta == null ? null : Json.read(meta)));
      return document;
    }

    private @Nullable String password(AdminOptions admin) {
      return asksPassword
          ? Prompt.newPassword()
          : passwordFile == null ? null : admin.secretIn(passwordFile);
    }
  }

  @Command(name = "list", description = "Lists the users of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.list("user.list", List.of(realm), page.kwargs(), "username", COLUMNS);
  }

  @Command(name = "get", description = "Shows a user.")
  int get(@Mixin AdminOptions admin, @Mixin Named user) {
    return admin.run("user.get", user.args());
  }

  @Command(
      name = "add",
      description = "Creates a user.",
      footer = CommandHelp.EXAMPLE + "starling user add shop ann --ask-password")
  int add(@Mixin AdminOptions admin, @Mixin Said said, @Mixin Named user) {
    return admin.run("user.add", List.of(user.realm(), said.document(admin, user.name())));
  }

  @Command(name = "update", description = "Changes a user. Each option replaces the old value.")
  int update(@Mixin AdminOptions admin, @Mixin Said said, @Mixin Named user) {
    return admin.run("user.update", user.and(said.document(admin, null)));
  }

  @Command(
      name = "delete",
      description = "Deletes a user with their grants and sources, and closes their sessions.")
  int delete(@Mixin AdminOptions admin, @Mixin Named user) {
    return admin.run("user.delete", user.args());
  }

  @Command(name = "enable", description = "Enables a disabled user.")
  int enable(@Mixin AdminOptions admin, @Mixin Named user) {
    return admin.run("user.enable", user.args());
  }

  @Command(name = "disable", description = "Disables a user, and closes their sessions.")
  int disable(@Mixin AdminOptions admin, @Mixin Named user) {
    return admin.run("user.disable", user.args());
  }

  @Command(
      name = "password",
      description = "Changes a password. Prompts for it unless you pass a file.")
  int password(
      @Mixin AdminOptions admin,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description = "A file whose first line is the new password, or - for standard input.")
          @Nullable Path file,
      @Mixin Named user) {
    String password = file == null ? Prompt.newPassword() : admin.secretIn(file);
    return admin.run("user.change_password", user.and(password));
  }

  @Command(name = "join", description = "Adds a user to groups.")
  int join(
      @Mixin AdminOptions admin,
      @Mixin Named user,
      @Parameters(
              index = "2..*",
              paramLabel = "GROUP",
              arity = "1..*",
              description = "The name of a group.")
          List<String> groups) {
    return admin.run("user.add_groups", user.and(groups));
  }

  @Command(name = "leave", description = "Removes a user from groups.")
  int leave(
      @Mixin AdminOptions admin,
      @Mixin Named user,
      @Parameters(
              index = "2..*",
              paramLabel = "GROUP",
              arity = "1..*",
              description = "The name of a group.")
          List<String> groups) {
    return admin.run("user.remove_groups", user.and(groups));
  }

  @Command(
      name = "add-alias",
      description = "Adds an alias, which is another name that the user can log in with.")
  int addAlias(
      @Mixin AdminOptions admin,
      @Mixin Named user,
      @Parameters(
              index = "2",
              paramLabel = "ALIAS",
              description = "Another login name for the user.")
          String alias) {
    return admin.run("user.add_alias", user.and(alias));
  }

  @Command(name = "remove-alias", description = "Removes an alias.")
  int removeAlias(
      @Mixin AdminOptions admin,
      @Mixin Named user,
      @Parameters(
              index = "2",
              paramLabel = "ALIAS",
              description = "Another login name for the user.")
          String alias) {
    return admin.run("user.remove_alias", user.and(alias));
  }

  @Command(name = "grants", description = "Lists the grants of a user and their groups.")
  int grants(@Mixin AdminOptions admin, @Mixin PageOptions page, @Mixin Named user) {
    return admin.run("user.grants", user.args(), page.onePage(), GrantCommand.COLUMNS);
  }
}
