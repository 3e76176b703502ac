package io.starling.cli.events;

import io.starling.cli.AdminOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling retained}. */
@Command(name = "retained", description = "Deletes a realm's retained events.")
public final class RetainedCommand {

  @Command(
      name = "delete",
      description = "Deletes the retained events of a topic or pattern on all nodes.")
  int delete(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Parameters(paramLabel = "TOPIC", description = "The topic or pattern.") String topic,
      @Option(
              names = "--match",
              paramLabel = "POLICY",
              description = "How topics are matched: exact (default), prefix or wildcard.")
          @Nullable String match,
      @Option(
              names = "--reset-revisions",
              description =
                  "Also deletes the topics' revisions, so that writers can use lower ones.")
          @Nullable Boolean resetRevisions) {
    return admin.run(
        "retained.delete",
        List.of(realm),
        AdminOptions.given("topic", topic, "match", match, "reset_revisions", resetRevisions));
  }
}
