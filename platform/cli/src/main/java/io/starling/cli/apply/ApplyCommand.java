package io.starling.cli.apply;

import io.starling.cli.AdminOptions;
import io.starling.cli.ChangeList;
import io.starling.cli.CommandFailure;
import io.starling.cli.CommandHelp;
import io.starling.cli.Documents;
import io.starling.cli.ExitCode;
import io.starling.cli.Listing;
import io.starling.cli.Rows;
import io.starling.cli.Terminal;
import io.starling.cli.Upload;
import io.starling.settings.binding.RealmFile;
import io.starling.wamp.message.WampUris;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling apply} and, as a subclass, {@code starling diff}. */
@Command(
    name = "apply",
    description =
        "Changes realms to match a file, and prints the changes. If any part"
            + " of the file is refused, nothing changes. The file"
            + " contains a realm, a list of realms, or an object with a list 'realms'; separate"
            + " several documents with ---. Anything that the file does not mention is kept.",
    footer = CommandHelp.EXAMPLE + "starling apply shop.yaml")
public class ApplyCommand implements Callable<Integer> {

  /** The key of a realm that lists names which the node accepts although they do not exist. */
  private static final String UNRESOLVED = "unresolved";

  static final String DIFF = "realm.diff";
  private static final String APPLY = "realm.apply";

  private final Terminal terminal;

  @Mixin private AdminOptions admin;

  @Option(
      names = "--prune",
      description =
          "Also deletes users, groups, sources and grants that are not in the file, and"
              + " resets omitted settings to their defaults. Users keep their passwords, and"
              + " disabled users stay disabled. Histories, and documents such as consumers, are"
              + " deleted only if the file has a list of their kind.")
  private boolean prune;

  @Option(
      names = "--keep-users",
      description =
          "With --prune, keeps the users that are not in the file, with their own grants and"
              + " sources.")
  private boolean keepUsers;

  @Option(
      names = "--keep-groups",
      paramLabel = "PREFIX",
      description =
          "With --prune, keeps the groups that are not in the file and whose names start with"
              + " this prefix, with their grants and memberships. Repeatable.")
  private @Nullable List<String> keepGroups;

  @Option(
      names = "--force",
      description = "Applies the file even if that discards data, or groups of kept users.")
  private boolean force;

  @Option(
      names = "--realm",
      paramLabel = "URI",
      description =
          "Replaces the uri of the file's only realm, so that one file serves all tenants.")
  private @Nullable String realmUri;

  @Option(names = "--yes", description = ChangeList.YES)
  private boolean yes;

  @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
  private Path file = Path.of("");

  ApplyCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() {
    run(APPLY);
    return ExitCode.DONE;
  }

  /** Calls a procedure for each realm, and returns whether anything differs. */
  final boolean run(String procedure) {
    return ChangeList.print(
        terminal,
        admin,
        rows ->
            Documents.with(
                file,
                realms -> {
                  send(realms, procedure, rows);
                  return true;
                }));
  }

  private void send(RealmFile realms, String procedure, Consumer<List<?>> rows) throws IOException {
    if (realmUri != null && realms.realms().size() != 1) {
      throw new CommandFailure(
          "starling: --realm needs a file with one realm, but "
              + file
              + " has "
              + realms.realms().size());
    }
    try (AdminOptions.Session session = admin.session()) {
      session.logs();
      RealmOrder order = new RealmOrder(realms, () -> prototypes(session));
      if (procedure.equals(DIFF)) {
        new Sending(realms, order, session, DIFF, rows).all();
        return;
      }
      check(realms, order, session);
      if (prune && !keepUsers && !yes) {
        ChangeList.confirm(
            terminal, preview -> new Sending(realms, order, session, DIFF, preview).all());
      }
      new Sending(realms, order, session, APPLY, rows).all();
    }
  }

  /** Returns the prototype of each realm of the node; nothing if the user may not list realms. */
  private static Map<String, String> prototypes(AdminOptions.Session session) {
    Map<String, String> prototypes = new HashMap<>();
    try {
      Listing parts = session.list("realm.list", List.of(), Map.of(), "uri");
      while (parts.hasNext()) {
        for (Object each : parts.next()) {
          if (each instanceof Map<?, ?> realm && realm.get("prototype_uri") instanceof String uri) {
            prototypes.put(String.valueOf(realm.get("uri")), uri);
          }
        }
      }
    } catch (CommandFailure failure) {
      if (!String.valueOf(failure.getMessage()).contains(WampUris.NOT_AUTHORIZED.text())) {
        throw failure;
      }
    }
    return prototypes;
  }

  /** The node validates a single realm itself. Several need a dry run before any is changed. */
  private void check(RealmFile realms, RealmOrder order, AdminOptions.Session session)
      throws IOException {
    if (realms.realms().size() == 1) {
      return;
    }
    new Sending(realms, order, session, APPLY, null).all();
    if (session.refusals() > 0) {
      throw new CommandFailure("starling: nothing was changed, because a realm needs --force");
    }
  }

  /** Sends the realms of a file in parts. */
  private final class Sending {
    private final RealmFile realms;
    private final RealmOrder order;
    private final AdminOptions.Session session;
    private final String procedure;
    private final @Nullable Consumer<List<?>> rows;

    private int number;
    private int uploaded;
    private long objects;

    /**
     * Prepares one pass over the file.
     *
     * @param rows receives the differences; null for a dry run, in which only refusals matter
     */
    Sending(
        RealmFile realms,
        RealmOrder order,
        AdminOptions.Session session,
        String procedure,
        @Nullable Consumer<List<?>> rows) {
      this.realms = realms;
      this.order = order;
      this.session = session;
      this.procedure = procedure;
      this.rows = rows;
    }

    void all() throws IOException {
      for (Set<String> round : order.rounds()) {
        realms.read(
            realm -> round.contains(RealmOrder.uri(realm)), new Upload(Upload.PART, this::send));
      }
    }

    /** Lets a realm name single sign-on realms that are sent after it. */
    private void allowForwardReferences(Map<String, @Nullable Object> part, RealmFile.Realm realm) {
      Set<String> later = order.forwardReferences(RealmOrder.uri(realm));
      if (!later.isEmpty()) {
        List<?> written = part.get(UNRESOLVED) instanceof List<?> names ? names : List.of();
        part.put(UNRESOLVED, Stream.concat(written.stream(), later.stream()).toList());
      }
    }

    private void send(Map<String, @Nullable Object> part, RealmFile.@Nullable Realm last) {
      if (last != null) {
        allowForwardReferences(part, last);
        if (realmUri != null) {
          part.put("uri", realmUri);
        }
      }
      for (Object value : part.values()) {
        objects += value instanceof List<?> some ? some.size() : 0;
      }
      String place =
          String.format(
              Locale.ROOT,
              "realm %d of %d, %,d of %,d objects",
              number + 1,
              realms.realms().size(),
              Math.min(objects, realms.objects()),
              realms.objects());
      if (last == null) {
        uploaded++;
        session.says(place);
        session.step("realm.upload", List.of(part), Map.of("number", uploaded), text -> text);
        return;
      }
      String uri = String.valueOf(part.get("uri"));
      Map<String, Object> kwargs =
          AdminOptions.given(
              "prune",
              prune,
              "force",
              force ? true : null,
              "keep_users",
              keepUsers ? true : null,
              "keep_groups",
              keepGroups);
      boolean isDryRun = rows == null && procedure.equals(APPLY);
      if (isDryRun) {
        kwargs.put("dry_run", true);
      }
      if (rows == null) {
        kwargs.put("limit", 1); // The full diff may not fit into a message.
      }
      if (uploaded > 0) {
        kwargs.put("uploaded", uploaded);
      }
      if ((isDryRun || procedure.equals(DIFF)) && realms.realms().size() > 1) {
        kwargs.put("step", number + 1);
      }
      session.says(uri + ", " + place);
      differences(uri, part, kwargs, last);
      number++;
      uploaded = 0;
    }

    private void differences(
        String uri, Map<String, ?> part, Map<String, ?> kwargs, RealmFile.Realm last) {
      UnaryOperator<String> explanation = text -> realms.located(last, text);
      if (rows == null) {
        session.call(procedure, List.of(part), kwargs, explanation);
      } else {
        session.differences(
            procedure,
            List.of(part),
            kwargs,
            explanation,
            differences -> rows.accept(Rows.inRealm(uri, differences)));
      }
    }
  }
}
