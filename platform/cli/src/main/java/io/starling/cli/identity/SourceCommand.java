package io.starling.cli.identity;

import io.starling.cli.AdminOptions;
import io.starling.cli.PageOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling source}. */
@Command(
    name = "source",
    description =
        "Lists, creates and deletes login sources. They define who can log in, with which"
            + " method and from which network.")
public final class SourceCommand {
  private static final String REALM = "REALM";
  private static final String[] COLUMNS = {"usernames", "authmethod", "cidr", "meta"};

  @Command(name = "list", description = "Lists the sources of a realm.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.list(
        "source.list", List.of(realm), admin.withInherited(page.kwargs()), null, COLUMNS);
  }

  @Command(name = "add", description = "Allows users to log in with a method.")
  int add(
      @Mixin AdminOptions admin,
      @Option(
              names = "--user",
              required = true,
              paramLabel = "NAME",
              description = "A user, 'all' or 'anonymous'. Repeatable.")
          List<String> users,
      @Option(
              names = "--auth",
              required = true,
              paramLabel = "METHOD",
              description = "The login method.")
          String method,
      @Option(
              names = "--cidr",
              paramLabel = "NETWORK",
              description = "The clients' network, such as 10.0.0.0/8. Default: any address.")
          @Nullable String network,
      @Parameters(paramLabel = REALM) String realm) {
    return admin.run(
        "source.add",
        List.of(
            realm, AdminOptions.given("usernames", users, "authmethod", method, "cidr", network)));
  }

  @Command(name = "delete", description = "Deletes a source, for one login method or all of them.")
  int delete(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "NAME", description = "A user, 'all' or 'anonymous'.") String user,
      @Parameters(paramLabel = "NETWORK", description = "The network as 'source list' shows it.")
          String network,
      @Parameters(
              paramLabel = "METHOD",
              arity = "0..1",
              description = "The login method. Default: all methods.")
          @Nullable String method) {
    return admin.run(
        "source.delete",
        method == null ? List.of(realm, user, network) : List.of(realm, user, network, method));
  }

  @Command(
      name = "match",
      description = "Lists the methods with which a user can log in from an address.")
  int match(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "NAME", description = "The name of the user.") String user,
      @Parameters(paramLabel = "ADDRESS", arity = "0..1", description = "The client's IP address.")
          @Nullable String address) {
    return admin.run(
        "source.match",
        address == null ? List.of(realm, user) : List.of(realm, user, address),
        COLUMNS);
  }
}
