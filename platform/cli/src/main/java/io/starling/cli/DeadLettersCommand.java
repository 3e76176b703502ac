package io.starling.cli;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling consumer dead-letters}. */
@Command(
    name = "dead-letters",
    description = "Lists, replays and discards a consumer's dead letters.")
public class DeadLettersCommand {

  /** Called by picocli. */
  public DeadLettersCommand() {}

  /** Calls a procedure about one consumer, and prints the result. */
  protected int run(
      AdminOptions admin,
      String procedure,
      List<String> realmAndName,
      Map<String, Object> kwargs,
      String... columns) {
    return admin.run(procedure, realmAndName, kwargs, columns);
  }

  /** The dead letters that a command is about. */
  static final class Selection {
    @Parameters(index = "0", paramLabel = "REALM")
    private String realm = "";

    @Parameters(
        index = "1",
        paramLabel = "NAME",
        description = "The name of the consumer or webhook.")
    private String name = "";

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "PUBLICATION",
        description = "The publication id of one failed event.")
    private @Nullable Long publication;

    @Option(
        names = "--since",
        paramLabel = "TIME",
        description = "Selects events that failed at or after a time such as 2026-11-20T10:30:00Z.")
    private @Nullable String since;

    @Option(
        names = "--until",
        paramLabel = "TIME",
        description = "Selects events that failed before this time.")
    private @Nullable String until;

    List<String> consumer() {
      return List.of(realm, name);
    }

    Map<String, Object> keywords() {
      Object id = publication == null ? null : GeneratedId.DEAD_LETTER.of(publication);
      return AdminOptions.given("publication", id, "since", since, "until", until);
    }

    Map<String, Object> and(String keyword, Object value) {
      Map<String, Object> keywords = keywords();
      keywords.put(keyword, value);
      return keywords;
    }
  }

  @Command(
      name = "list",
      description =
          "Lists the dead letters that were neither replayed nor discarded, oldest first.")
  int list(@Mixin AdminOptions admin, @Mixin Selection selection, @Mixin PageOptions page) {
    Map<String, Object> kwargs = page.onePage();
    kwargs.putAll(selection.keywords());
    return run(
        admin,
        "consumer.dead_letter.list",
        selection.consumer(),
        kwargs,
        "publication",
        "failed_at",
        "attempt",
        "message",
        "args",
        "kwargs");
  }

  @Command(
      name = "replay",
      description =
          "Delivers dead letters again, to this receiver only, with their original arguments.")
  int replay(
      @Mixin AdminOptions admin,
      @Mixin Selection selection,
      @Option(names = "--all", description = "Replays all dead letters.") boolean all) {
    return run(
        admin, "consumer.dead_letter.replay", selection.consumer(), selection.and("all", all));
  }

  @Command(
      name = "discard",
      description =
          "Discards dead letters, so that they are not listed or replayed. They stay in"
              + " their topic's history.")
  int discard(
      @Mixin AdminOptions admin,
      @Mixin Selection selection,
      @Option(names = "--all", description = "Discards all dead letters.") boolean all) {
    return run(
        admin, "consumer.dead_letter.discard", selection.consumer(), selection.and("all", all));
  }
}
