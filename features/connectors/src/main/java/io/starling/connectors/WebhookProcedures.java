package io.starling.connectors;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Precondition;
import io.starling.connectors.call.AttemptLog;
import io.starling.connectors.call.RunningConnector;
import io.starling.connectors.document.Webhooks;
import io.starling.connectors.webhook.Procedures;
import io.starling.connectors.webhook.WebhookEditor;
import io.starling.connectors.webhook.Wording;
import io.starling.kit.ClusterReports;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.WebhookName;
import io.starling.router.Router;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallRequest;
import io.starling.settings.UnknownKey;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.webhook.*}. */
final class WebhookProcedures {

  /** Shorter than the minute after which an administrative call over HTTP is given up. */
  private static final Duration TEST_TIMEOUT = Duration.ofSeconds(45);

  private static final List<String> KEYS =
      List.of("name", "topic", "url", "match", "key", "signing_secret");

  private static final String WEBHOOK_SHAPE =
      """
      NewWebhook {
        name: string, topic?: string, url?: string, match?: string, key?: string,
        signing_secret?: string
      }
      """;

  private final ConnectorTable table;
  private final ConnectorEdits edits;
  private final ClusterReport attemptsOfAllNodes;
  private final CompletableFuture<Router> router = new CompletableFuture<>();

  WebhookProcedures(ClusterReports reports, ConnectorTable table, ConnectorEdits edits) {
    this.table = table;
    this.edits = edits;
    this.attemptsOfAllNodes = reports.add("webhook.attempts", query -> localAttempts(table, query));
  }

  void start(Router started) {
    router.complete(started);
  }

  List<AdminProcedure> all() {
    String one = "/realms/{realm}/webhooks/{name}";
    return List.of(
        ofRealm("webhook.add", WebhookProcedures::add, object("webhook"))
            .accepts(WEBHOOK_SHAPE)
            .returns("AddedWebhook {name: string, created: string[], keys: string[]}")
            .keywords(Precondition.ONLY_NEW, Precondition.REPLACES)
            .tells("webhook.added")
            .at("POST /realms/{realm}/webhooks"),
        ofRealm("webhook.remove", WebhookProcedures::remove, text("name"))
            .returnsNothing()
            .keywords(flag("force"))
            .tells("webhook.removed")
            .at("DELETE " + one),
        ofRealm("webhook.rotate", call -> changeKeys(call, it -> it.addKey(null)), text("name"))
            .returns("string[]")
            .tells("webhook.rotated")
            .at("POST " + one + "/keys"),
        ofRealm(
                "webhook.finish_rotation",
                call -> changeKeys(call, WebhookEditor::removeOldKeys),
                text("name"))
            .returns("string[]")
            .tells("webhook.rotation_finished")
            .at("DELETE " + one + "/old_keys"),
        ofRealm("webhook.attempts", this::attempts, text("name"))
            .returns("WebhookAttempt[]")
            .showsPayloads()
            .at("GET " + one + "/attempts"),
        ofRealm("webhook.test", this::test, text("name"))
            .returns(AttemptLog.ATTEMPT_SHAPE)
            .changesNothing()
            .audited("webhook.tested")
            .at("POST " + one + "/tests"));
  }

  // ---------------------------------------------------------------------------- editing

  private static Object add(AdminCall call) {
    Map<String, String> fields = new HashMap<>();
    for (Map.Entry<String, @Nullable Object> field : call.dict(0).entrySet()) {
      String key = field.getKey();
      if (!KEYS.contains(key)) {
        throw AdminException.invalid(key + ": " + UnknownKey.of(key, KEYS).message());
      }
      switch (field.getValue()) {
        case null -> {}
        case String text -> fields.put(key, text);
        default -> throw AdminException.invalid(key + ": expected a string");
      }
    }
    String name = fields.getOrDefault("name", "");
    WebhookEditor editor = editor(call, name);
    Precondition.check(call, "webhook", name, editor.exists());
    List<String> created =
        editor.add(
            new WebhookEditor.Settings(
                fields.get("topic"),
                fields.get("url"),
                fields.get("match"),
                fields.get("key"),
                fields.get("signing_secret")));
    call.record("created", created);
    return Map.of("name", name, "created", created, "keys", editor.keys());
  }

  private static @Nullable Object remove(AdminCall call) {
    editor(call, call.text(0)).remove(Map.of("force", call.flagKeyword("force")));
    return null;
  }

  private static Object changeKeys(AdminCall call, Consumer<WebhookEditor> change) {
    WebhookEditor editor = editor(call, call.text(0));
    change.accept(editor);
    return editor.keys();
  }

  private static WebhookEditor editor(AdminCall call, String name) {
    return new WebhookEditor(new OfCaller(call), call.realm().uri().text(), new WebhookName(name));
  }

  private record OfCaller(AdminCall outer) implements Procedures {

    @Override
    public @Nullable Object call(String procedure, List<?> args, Map<String, ?> kwargs) {
      try {
        return outer.invoke(procedure, args, kwargs);
      } catch (AdminException refused) {
        throw refused.reworded(
            text -> Wording.of(text).replace("this procedure", "starling." + procedure));
      }
    }

    @Override
    public RuntimeException refusal(String message) {
      return AdminException.invalid(message);
    }

    @Override
    public void warn(String warning) {
      outer.warn(warning);
    }
  }

  // ---------------------------------------------------------------------------- attempts

  private RunningConnector named(AdminCall call) {
    edits.requireAdministrator(call);
    WebhookName name = new WebhookName(call.text(0));
    RunningConnector connector = table.connector(call.realm().uri(), name.document());
    if (connector == null || connector.document().webhook() == null) {
      throw new AdminException("no_such_connector", "there is no " + name);
    }
    return connector;
  }

  private Object attempts(AdminCall call) {
    String connector = named(call).document().name();
    NodeAnswers answers =
        attemptsOfAllNodes.ask(Map.of("realm", call.realm().uri().text(), "name", connector));
    answers.warnings().forEach(call::warn);
    List<Map<String, Object>> rows = new ArrayList<>();
    answers
        .byNode()
        .forEach(
            (node, answer) -> {
              for (Object attempt : answer instanceof List<?> list ? list.reversed() : List.of()) {
                rows.add(Procedures.row(attempt));
                rows.getLast().put("node", node);
              }
            });
    rows.sort(
        Comparator.comparing(
            row -> Instant.parse(String.valueOf(row.get("time"))), Comparator.reverseOrder()));
    return rows;
  }

  private static Object localAttempts(ConnectorTable table, Map<?, ?> query) {
    RunningConnector connector =
        table.connector(
            Uri.of(String.valueOf(query.get("realm"))), String.valueOf(query.get("name")));
    return connector == null
        ? List.of()
        : connector.counts().attempts().recent().stream().map(AttemptLog.Attempt::row).toList();
  }

  /** Sends one event past the consumer, so it neither waits for the backlog nor is retried. */
  private Object test(AdminCall call) {
    RunningConnector connector = named(call);
    if (connector.status().state() == Status.State.PAUSED) {
      throw AdminException.invalid(new WebhookName(call.text(0)) + " is paused; resume it first");
    }
    String publication = "test_" + UUID.randomUUID();
    String id = Webhooks.deliveryId(publication);
    AttemptLog log = connector.counts().attempts();
    CompletableFuture<AttemptLog.Attempt> attempt = new CompletableFuture<>();
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    log.watch(id, attempt::complete);
    try {
      Uri procedure = connector.document().procedures().getFirst().uri();
      router
          .join()
          .client()
          .call(call.realm().uri(), testEvent(procedure, publication), outcome::complete);
      if (outcome.join() instanceof CallOutcome.Failure failure) {
        if (!attempt.isDone()) {
          throw AdminException.invalid("the test event was not sent: " + failure.text());
        }
        call.recordError(failure.error().text());
      }
      return attempt.resultNow().row();
    } finally {
      log.unwatch(id);
    }
  }

  private static CallRequest testEvent(Uri procedure, String publication) {
    Map<String, Object> details =
        Map.of(
            "publication",
            publication,
            "topic",
            Webhooks.TEST_TYPE,
            "time",
            Instant.ofEpochMilli(System.currentTimeMillis()).toString());
    return new CallRequest(
        procedure,
        CallOptions.DEFAULT,
        Payload.of(List.of(), Map.of(Webhooks.DETAILS_ARG, details)),
        TEST_TIMEOUT,
        Duration.ZERO,
        () -> {},
        Webhooks.DETAILS_ARG);
  }
}
