package io.starling.mqtt.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.PageOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling mqtt session}. */
@Command(name = "session", description = "Lists, shows and deletes persistent MQTT sessions.")
final class SessionCommand {

  private static final String REALM = "REALM";
  private static final String SESSION = "SESSION";
  private static final String SESSION_HELP = "A client id, or the session's id from 'list'.";

  @Command(name = "list", description = "Lists a realm's persistent sessions in the whole cluster.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Option(names = "--of-user", paramLabel = "NAME", description = "Only this user's sessions.")
          @Nullable String user,
      @Option(
              names = "--client-id",
              paramLabel = "PREFIX",
              description = "Only client ids that start with this.")
          @Nullable String prefix,
      @Parameters(paramLabel = REALM) String realm) {
    Map<String, Object> kwargs = new LinkedHashMap<>(page.kwargs());
    kwargs.putAll(AdminOptions.given("user", user, "client_id", prefix));
    return admin.list(
        "mqtt.session.list",
        List.of(realm),
        kwargs,
        "id",
        "id",
        "client_id",
        "user",
        "online",
        "node",
        "subscriptions",
        "queued",
        "queued_bytes",
        "oldest_age_ms");
  }

  @Command(name = "get", description = "Shows a session with its subscriptions and its queue.")
  int get(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = SESSION, description = SESSION_HELP) String session) {
    return admin.run("mqtt.session.get", List.of(realm, session));
  }

  @Command(
      name = "delete",
      description = "Deletes a session with its queued messages, and disconnects its client.")
  int delete(
      @Mixin AdminOptions admin,
      @Option(names = "--force", description = "Deletes it even if it has queued messages.")
          boolean force,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = SESSION, description = SESSION_HELP) String session) {
    return admin.run(
        "mqtt.session.delete",
        List.of(realm, session),
        AdminOptions.given("force", force ? true : null));
  }
}
