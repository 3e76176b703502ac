package io.starling.cli.identity;

import static java.util.Objects.requireNonNull;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling ticket}. */
@Command(name = "ticket", description = "Issues, lists and revokes tickets.")
public final class TicketCommand {
  private static final String REALM = "REALM";

  /** The options of a new ticket. */
  static final class Said {
    @Option(
        names = "--expires",
        paramLabel = "DURATION",
        description =
            "How long the ticket is valid, such as 12h. The router sets the default and the"
                + " maximum.")
    private @Nullable Duration expires;

    @Option(
        names = "--client",
        paramLabel = "NAME",
        description =
            "The user name of the client application that will use the ticket on your behalf.")
    private @Nullable String client;

    @Option(
        names = "--client-ticket-file",
        paramLabel = "FILE",
        description =
            "A file whose first line is the client application's own ticket, or - for"
                + " standard input.")
    private @Nullable Path clientTicket;

    @Option(
        names = "--device",
        paramLabel = "ID",
        description =
            "The device that the ticket is for. A new ticket for the same device replaces"
                + " the old one.")
    private @Nullable String device;

    @Option(
        names = "--this-realm-only",
        description = "Limits the ticket to this realm, even for a single sign-on user.")
    private boolean local;

    @Option(
        names = "--role",
        paramLabel = "GROUP",
        description = "Limits the ticket to one of your groups. Can be repeated.")
    private @Nullable List<String> roles;
  }

  @Command(
      name = "issue",
      description = "Issues a ticket for yourself, in the realm given by --as-realm.")
  int issue(@Mixin AdminOptions admin, @Mixin Said said) {
    return admin.run(
        "ticket.issue",
        List.of(),
        AdminOptions.given(
            "expiry_time_secs",
            said.expires == null ? null : said.expires.toSeconds(),
            "client_id",
            said.client,
            "client_ticket",
            said.clientTicket == null ? null : admin.secretIn(said.clientTicket),
            "device_id",
            said.device,
            "roles",
            said.roles,
            "allow_sso",
            said.local ? false : null));
  }

  @Command(name = "verify", description = "Shows a ticket's owner, or why the ticket is invalid.")
  int verify(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(
              paramLabel = "FILE",
              description = "A file whose first line is the ticket, or - for standard input.")
          Path file) {
    return admin.run("ticket.verify", List.of(realm, admin.secretIn(file)));
  }

  @Command(
      name = "revoke",
      description = "Revokes a ticket, and closes the sessions that logged in with it.")
  int revoke(
      @Mixin AdminOptions admin,
      @Option(
              names = "--ticket-file",
              paramLabel = "FILE",
              description =
                  "Identifies the ticket by this file's first line instead of by id. Use - for"
                      + " standard input.")
          @Nullable Path file,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "ID", arity = "0..1", description = "The id of the ticket.")
          @Nullable String id) {
    if ((id == null) == (file == null)) {
      throw new CommandFailure(
          "starling: give either the ticket's id or --ticket-file, but not both");
    }
    Object ticket = file == null ? GeneratedId.TICKET.of(requireNonNull(id)) : admin.secretIn(file);
    return admin.run("ticket.revoke", List.of(realm, ticket));
  }

  @Command(
      name = "revoke-all",
      description = "Revokes all of a user's tickets, or your own, and prints their number.")
  int revokeAll(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(
              paramLabel = "USER",
              arity = "0..1",
              description = "The name of the user. Default: your own.")
          @Nullable String user) {
    return admin.run("ticket.revoke_all", realmAnd(realm, user));
  }

  @Command(name = "list", description = "Lists a user's tickets, or your own.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(
              paramLabel = "USER",
              arity = "0..1",
              description = "The name of the user. Default: your own.")
          @Nullable String user) {
    return admin.list(
        "ticket.list",
        realmAnd(realm, user),
        page.kwargs(),
        "id",
        "id",
        "authid",
        "authmethod",
        "issued_at",
        "expires_at",
        "scope");
  }

  private static List<String> realmAnd(String realm, @Nullable String user) {
    List<String> args = new ArrayList<>(List.of(realm));
    if (user != null) {
      args.add(user);
    }
    return args;
  }
}
