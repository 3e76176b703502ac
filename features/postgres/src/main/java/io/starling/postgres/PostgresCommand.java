package io.starling.postgres;

import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCommand;
import io.starling.cli.PageOptions;
import io.starling.cli.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling postgres}. */
@Command(name = "postgres", description = "Publishes events from PostgreSQL outbox tables.")
final class PostgresCommand extends DocumentCommand {

  PostgresCommand(Terminal terminal) {
    super(terminal, new OutboxKind());
  }

  @Override
  protected Map<String, String> descriptions() {
    return Map.of(
        "load", "Creates or replaces the outboxes in a JSON or YAML file.",
        "list", "Lists the outboxes.",
        "delete", "Deletes one outbox. Its table and rows remain.");
  }

  @Override
  protected List<String> statusColumns() {
    return List.of("name", "realm", "node", "state", "published", "pending", "failed", "problem");
  }

  @Command(name = "schema", description = "Prints the SQL that creates the table. Needs no node.")
  int schema(
      @Option(
              names = "--table",
              paramLabel = "TABLE",
              defaultValue = TableName.DEFAULT,
              description = "The table's name. Default: ${DEFAULT-VALUE}.")
          String table) {
    TableName.of(table).definition().lines().forEach(terminal()::print);
    return 0;
  }

  @Command(name = "failed", description = "Lists the rows that were set aside, 100 at a time.")
  int failed(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "NAME", description = "The name of the outbox.") String name) {
    return admin.run(
        "postgres.failed", List.of(name), page.onePageOfIds(), "id", "action", "topic", "error");
  }

  @Command(name = "retry", description = "Queues the rows that were set aside again.")
  int retry(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "NAME", description = "The name of the outbox.") String name,
      @Option(names = "--id", paramLabel = "ID", description = "Retries only this row.")
          @Nullable Long id) {
    return admin.run("postgres.retry", List.of(name), AdminOptions.given("id", id));
  }
}
