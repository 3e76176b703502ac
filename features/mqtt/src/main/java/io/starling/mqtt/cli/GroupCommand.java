package io.starling.mqtt.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.PageOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling mqtt group}. */
@Command(name = "group", description = "Lists the groups of shared MQTT subscriptions.")
final class GroupCommand {

  @Command(name = "list", description = "Lists a realm's groups with their members and queues.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.run(
        "mqtt.group.list",
        List.of(realm),
        page.onePage(),
        "group",
        "filter",
        "members",
        "online",
        "queued",
        "queued_bytes",
        "oldest_age_ms");
  }
}
