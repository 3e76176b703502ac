package io.starling.cli.events;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.CommandHelp;
import io.starling.cli.DeadLettersCommand;
import io.starling.cli.DocumentCheck;
import io.starling.cli.Documents;
import io.starling.cli.Named;
import io.starling.cli.PageOptions;
import io.starling.cli.Terminal;
import io.starling.kit.FeatureProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.SectionProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling consumer}. */
@Command(
    name = "consumer",
    subcommands = DeadLettersCommand.class,
    description =
        "Manages durable consumers. They call a procedure for each event of a durable" + " topic.")
public final class ConsumerCommand {

  private static final String[] COLUMNS = {
    "name",
    "topic",
    "procedure",
    "node",
    "pending",
    "in_flight",
    "dead_letters",
    "rate",
    "behind_since",
    "missed",
    "skipped",
    "waits",
    "last_error"
  };

  private final Terminal terminal;

  ConsumerCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "create",
      description =
          "Creates a consumer, or changes the given settings of an existing one and keeps its"
              + " position. An empty value resets a setting.",
      footer = CommandHelp.EXAMPLE + "starling consumer create shop billing shop.sold shop.bill")
  int create(
      @Mixin AdminOptions admin,
      @Mixin Named consumer,
      @Parameters(
              index = "2",
              arity = "0..1",
              paramLabel = "TOPIC",
              description = "A topic or pattern. Required for a new consumer.")
          @Nullable String topic,
      @Parameters(
              index = "3",
              arity = "0..1",
              paramLabel = "PROCEDURE",
              description = "The procedure to call. Required for a new consumer.")
          @Nullable String procedure,
      @Option(
              names = "--match",
              paramLabel = "exact|prefix|wildcard",
              description = "How TOPIC is matched; default exact.")
          @Nullable String match,
      @Option(
              names = "--start",
              paramLabel = "START",
              description =
                  "Where a new consumer starts: now (the default), earliest, a"
                      + " publication id to start after, or a time.")
          @Nullable String start,
      @Option(
              names = "--key",
              paramLabel = "EXPRESSION",
              description =
                  "An expression that gives each event a key. Events with the same key"
                      + " are processed in order, and others concurrently. Example:"
                      + " {{event.kwargs.customer}}.")
          @Nullable String key,
      @Option(
              names = "--window",
              paramLabel = "NUMBER",
              description = "Maximum number of events in flight; default 1, or 100 with --key.")
          @Nullable Integer window,
      @Option(
              names = "--call-timeout",
              paramLabel = "TIME",
              description = "Time limit for one call; default 30s. --timeout also sets it.")
          @Nullable String callTimeout,
      @Option(
              names = "--dead-letter",
              paramLabel = "TOPIC",
              description = "Topic for events that have used all their attempts.")
          @Nullable String deadLetter,
      @Option(
              names = "--attempts",
              paramLabel = "NUMBER",
              description = "Attempts before an event goes to --dead-letter; default 10.")
          @Nullable Integer attempts,
      @Option(
              names = "--backoff",
              paramLabel = "DELAYS",
              description = "Delays between attempts: 1s,1m,1h or initial=1s,factor=2,max=1h.")
          @Nullable String backoff,
      @Option(
              names = "--delay",
              paramLabel = "TIME",
              description = "Delays each event by this duration after its publication.")
          @Nullable String delay,
      @Option(
              names = "--not-before",
              paramLabel = "EXPRESSION",
              description =
                  "Delays each event until the time that this expression returns."
                      + " Example: {{event.kwargs.due}}.")
          @Nullable String notBefore,
      @Option(
              names = "--details-arg",
              paramLabel = "NAME",
              description = "Keyword argument in which the procedure receives the event's details.")
          @Nullable String detailsArg,
      @Option(
              names = "--take-over",
              description =
                  "Runs an existing consumer with your permissions instead of its creator's.")
          boolean takeOver,
      @Option(
              names = "--force",
              description =
                  "Makes the change even if it discards unprocessed events or dead letters.")
          boolean force) {
    Duration shared = admin.timeout();
    String timeout = callTimeout == null && shared != null ? shared.toMillis() + "ms" : callTimeout;
    return admin.run(
        "consumer.create",
        List.of(
            consumer.realm(),
            AdminOptions.given(
                "name", consumer.name(),
                "topic", topic,
                "procedure", procedure,
                "match", match,
                "start", start,
                "key", key,
                "window", window,
                "timeout", timeout,
                "dead_letter", deadLetter,
                "attempts", attempts,
                "backoff", backoff,
                "delay", delay,
                "not_before", notBefore,
                "details_arg", detailsArg)),
        AdminOptions.given("take_over", takeOver ? true : null, "force", force ? true : null));
  }

  @Command(
      name = "load",
      description =
          "Creates or replaces the consumers in a JSON or YAML file. They keep their positions.")
  int load(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "FILE", description = "A JSON or YAML file.") Path file,
      @Option(
              names = "--force",
              description = "Loads them even if that discards unprocessed events.")
          boolean force) {
    return admin.run("consumer.load", List.of(realm, Documents.read(file)), Map.of("force", force));
  }

  @Command(
      name = "check",
      description =
          "Validates files without a node. With the arguments REALM FILE, asks a node instead.")
  int check(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "FILE", arity = "1..*", description = "A JSON or YAML file.")
          List<Path> files,
      @Option(names = "--strict", description = "Treats warnings as errors.") boolean strict) {
    String first = files.getFirst().toString();
    boolean isFile =
        first.contains("/")
            || (first.matches("(?i).*\\.(ya?ml|json)") && Files.exists(files.getFirst()));
    if (files.size() == 2 && !isFile) {
      List<String> args = List.of(first, Documents.read(files.getLast()));
      return admin.run("consumer.check", args, AdminOptions.given("strict", strict ? true : null));
    }
    for (FeatureProvider<?> feature : SectionProvider.load(FeatureProvider.class)) {
      for (DocumentKind<?> kind : feature.kinds()) {
        if (kind.name().equals("consumer")) {
          return new DocumentCheck(files, strict, admin.isJson())
              .run(terminal, kind, Documents::read);
        }
      }
    }
    throw new CommandFailure("starling: durable consumers are not installed");
  }

  @Command(
      name = "status",
      description = "Shows the backlog of a realm's consumers, without their settings.")
  int status(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String realm) {
    return admin.run("consumer.status", List.of(realm));
  }

  @Command(name = "list", description = "Lists a realm's consumers and their status.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.list("consumer.list", List.of(realm), page.kwargs(), "name", COLUMNS);
  }

  @Command(name = "get", description = "Shows a consumer's settings and status.")
  int get(@Mixin AdminOptions admin, @Mixin Named consumer) {
    return admin.run("consumer.get", consumer.args());
  }

  @Command(name = "pause", description = "Pauses a consumer.")
  int pause(@Mixin AdminOptions admin, @Mixin Named consumer) {
    return admin.run("consumer.pause", consumer.args());
  }

  @Command(name = "resume", description = "Resumes a consumer, and retries its failed events now.")
  int resume(@Mixin AdminOptions admin, @Mixin Named consumer) {
    return admin.run("consumer.resume", consumer.args());
  }

  @Command(name = "seek", description = "Moves a consumer's position back or forward.")
  int seek(
      @Mixin AdminOptions admin,
      @Mixin Named consumer,
      @Parameters(
              index = "2",
              paramLabel = "START",
              description = "now, earliest, a publication id, or a time like 2026-11-20T10:30:00Z.")
          String start,
      @Option(names = "--force", description = "Seeks even if that discards unprocessed events.")
          boolean force) {
    return admin.run("consumer.seek", consumer.and(start), Map.of("force", force));
  }

  @Command(name = "retry", description = "Retries a consumer's failed events now.")
  int retry(@Mixin AdminOptions admin, @Mixin Named consumer) {
    return admin.run("consumer.retry", consumer.args());
  }

  @Command(
      name = "skip",
      description = "Skips one stuck event, so that later events can be processed.")
  int skip(
      @Mixin AdminOptions admin,
      @Mixin Named consumer,
      @Parameters(
              index = "2",
              arity = "0..1",
              paramLabel = "PUBLICATION",
              description =
                  "The event's publication id; by default, the first event that has failed.")
          @Nullable Long publication) {
    return admin.run(
        "consumer.skip", consumer.args(), AdminOptions.given("publication", publication));
  }

  @Command(name = "delete", description = "Deletes a consumer. Its events stay in the history.")
  int delete(
      @Mixin AdminOptions admin,
      @Mixin Named consumer,
      @Option(
              names = "--force",
              description = "Deletes it even if it has unprocessed events or dead letters.")
          boolean force) {
    return admin.run("consumer.delete", consumer.args(), Map.of("force", force));
  }
}
