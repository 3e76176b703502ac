package io.starling.connectors.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.PageOptions;
import io.starling.cli.Terminal;
import io.starling.connectors.webhook.Procedures;
import io.starling.connectors.webhook.WebhookEditor;
import io.starling.kit.report.WebhookName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling webhook}. */
@Command(
    name = "webhook",
    subcommands = WebhookDeadLettersCommand.class,
    description = "Delivers a topic's events to an HTTP endpoint.")
public final class WebhookCommand {

  private static final String[] ATTEMPT_COLUMNS = {
    "time", "id", "attempt", "status", "duration_ms", "error", "response"
  };

  private final Terminal terminal;

  /** The arguments that name a webhook. */
  static final class Target {
    @Parameters(index = "0", paramLabel = "REALM")
    private String realm = "";

    @Parameters(index = "1", paramLabel = "NAME")
    private String name = "";

    private List<Object> args() {
      return List.of(realm, name);
    }
  }

  /** Called by picocli. */
  public WebhookCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "add",
      description =
          "Creates a webhook, and prints its signing key. For an existing webhook, changes its URL"
              + " and topic.")
  int add(
      @Mixin AdminOptions admin,
      @Mixin Target webhook,
      @Parameters(
              index = "2",
              paramLabel = "TOPIC",
              description = "The topic whose events are sent.")
          String topic,
      @Parameters(
              index = "3",
              paramLabel = "URL",
              description =
                  "The endpoint, or secret:NAME for a named secret that contains its URL.")
          String url,
      @Option(
              names = "--match",
              paramLabel = "POLICY",
              description = "How TOPIC is matched: exact, prefix or wildcard. Default: exact.")
          @Nullable String match,
      @Option(
              names = "--key",
              paramLabel = "EXPRESSION",
              description =
                  "Delivers events with different values of this expression concurrently.")
          @Nullable String key,
      @Option(
              names = "--signing-secret",
              paramLabel = "NAME",
              description = "Signs with this named secret, instead of a generated key.")
          @Nullable String secret) {
    return edit(
        admin,
        webhook,
        editor -> {
          editor
              .add(new WebhookEditor.Settings(topic, url, match, key, secret))
              .forEach(created -> terminal.complain("created " + created));
          printKeys(admin, editor);
        });
  }

  @Command(name = "list", description = "Lists the webhooks, with their backlogs and last errors.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    try (SessionProcedures node = new SessionProcedures(admin.session(), terminal)) {
      admin.print(
          page.cut(webhooks(node, realm), "name", terminal),
          "name",
          "topic",
          "url",
          "paused",
          "pending",
          "dead_letters",
          "skipped",
          "next_attempt",
          "waits",
          "last_error",
          "last_error_at");
      return 0;
    }
  }

  /** Includes a webhook that has lost one of its parts, because its events can still pile up. */
  private static List<Map<String, Object>> webhooks(Procedures node, String realm) {
    Map<String, Map<String, Object>> consumers = byName(node.rows("consumer.list", realm));
    Map<String, Map<String, Object>> statuses = byName(node.rows("connector.status", realm));
    Map<String, Map<String, Object>> connectors = byName(node.rows("connector.list", realm));
    Set<String> documents = new TreeSet<>(connectors.keySet());
    documents.addAll(consumers.keySet());

    List<Map<String, Object>> webhooks = new ArrayList<>();
    for (String document : documents) {
      WebhookName name = WebhookName.ofDocument(document);
      Map<String, Object> connector = connectors.get(document);
      Map<String, Object> row = Procedures.row(consumers.get(document));
      if (name != null && (connector != null || name.procedure().equals(row.get("procedure")))) {
        row.put("name", name.text());
        if (connector != null) {
          row.put("url", urlOf(connector));
        }
        if (Boolean.TRUE.equals(Procedures.row(statuses.get(document)).get("paused"))) {
          row.put("paused", true);
        }
        webhooks.add(row);
      }
    }
    return webhooks;
  }

  private static String urlOf(Map<String, Object> connector) {
    return connector.get("base_url") instanceof Map<?, ?> named
        ? WebhookEditor.SECRET_URL + named.get("secret")
        : String.valueOf(connector.get("base_url"));
  }

  private static Map<String, Map<String, Object>> byName(List<Map<String, Object>> rows) {
    return rows.stream()
        .collect(Collectors.toMap(row -> String.valueOf(row.get("name")), row -> row));
  }

  @Command(
      name = "attempts",
      description = "Lists a webhook's recent attempts with their responses, newest first.")
  int attempts(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return admin.run("webhook.attempts", webhook.args(), ATTEMPT_COLUMNS);
  }

  @Command(
      name = "test",
      description = "Sends a signed test event. Exits with 1 unless the receiver accepts it.")
  int test(@Mixin AdminOptions admin, @Mixin Target webhook) {
    try (AdminOptions.Session session = admin.session()) {
      Object attempt = session.call("webhook.test", webhook.args(), Map.of());
      admin.print(attempt);
      return Procedures.row(attempt).get("error") == null ? 0 : 1;
    }
  }

  @Command(name = "retry", description = "Retries a webhook's failed events now.")
  int retry(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return edit(admin, webhook, editor -> admin.print(editor.call("consumer.retry", Map.of())));
  }

  @Command(
      name = "skip",
      description = "Skips the first failed event, so that later events can be delivered.")
  int skip(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return edit(admin, webhook, editor -> admin.print(editor.call("consumer.skip", Map.of())));
  }

  @Command(
      name = "pause",
      description = "Pauses a webhook. Its events are kept until you resume it.")
  int pause(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return edit(admin, webhook, editor -> editor.call("consumer.pause", Map.of()));
  }

  @Command(name = "resume", description = "Resumes a webhook, and retries its failed events now.")
  int resume(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return edit(admin, webhook, WebhookEditor::resume);
  }

  @Command(name = "keys", description = "Prints a webhook's generated signing keys, newest first.")
  int keys(@Mixin AdminOptions admin, @Mixin Target webhook) {
    return edit(admin, webhook, editor -> printKeys(admin, editor));
  }

  @Command(
      name = "rotate",
      description =
          "Adds a signing key. Deliveries are signed with all keys until you run this"
              + " command with --finish.")
  int rotate(
      @Mixin AdminOptions admin,
      @Mixin Target webhook,
      @Option(
              names = "--signing-secret",
              paramLabel = "NAME",
              description = "Adds this named secret, instead of a generated key.")
          @Nullable String secret,
      @Option(
              names = "--finish",
              description =
                  "Finishes the rotation: removes all keys except the newest, and adds none.")
          boolean isFinished) {
    if (isFinished && secret != null) {
      throw new CommandFailure(
          "starling: --finish adds no key, so it cannot be combined with --signing-secret");
    }
    return edit(
        admin,
        webhook,
        editor -> {
          if (isFinished) {
            editor.removeOldKeys();
          } else {
            editor.addKey(secret);
          }
          printKeys(admin, editor);
        });
  }

  @Command(
      name = "remove",
      description =
          "Deletes a webhook. The histories of its topic and of its dead-letter topic are kept.")
  int remove(
      @Mixin AdminOptions admin,
      @Mixin Target webhook,
      @Option(
              names = "--force",
              description = "Deletes the webhook even if events have not been delivered.")
          boolean isForced) {
    return edit(
        admin, webhook, editor -> editor.remove(isForced ? Map.of("force", true) : Map.of()));
  }

  private int edit(AdminOptions admin, Target webhook, Consumer<WebhookEditor> change) {
    try (SessionProcedures node = new SessionProcedures(admin.session(), terminal)) {
      change.accept(new WebhookEditor(node, webhook.realm, new WebhookName(webhook.name)));
      return 0;
    }
  }

  private static void printKeys(AdminOptions admin, WebhookEditor editor) {
    List<?> keys = editor.keys();
    if (admin.isJson() || !keys.isEmpty()) {
      admin.print(keys);
    }
  }
}
