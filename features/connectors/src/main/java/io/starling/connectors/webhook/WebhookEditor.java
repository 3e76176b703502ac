package io.starling.connectors.webhook;

import io.starling.connectors.document.Webhooks;
import io.starling.kit.report.WebhookName;
import io.starling.wamp.uri.MatchPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes and deletes one webhook. A webhook is a connector and a consumer with the same
 * name, so the editor only combines the procedures of those two features, and needs their grants.
 */
public final class WebhookEditor {

  /** The start of a URL that stands for a named secret. */
  public static final String SECRET_URL = "secret:";

  /** Longer than the connector's timeout, so that the connector reports why an attempt failed. */
  private static final String CONSUMER_TIMEOUT = "1m";

  /**
   * The settings of a webhook. A null value keeps the current setting, or else is the default.
   *
   * @param key orders the events; empty for none
   * @param signingSecret the named secret that replaces all signing keys
   */
  public record Settings(
      @Nullable String topic,
      @Nullable String url,
      @Nullable String match,
      @Nullable String key,
      @Nullable String signingSecret) {}

  private final Procedures node;
  private final String realm;
  private final WebhookName name;

  /** Creates an editor for a webhook that need not exist. */
  public WebhookEditor(Procedures node, String realm, WebhookName name) {
    this.node = node;
    this.realm = realm;
    this.name = name;
  }

  /** Returns whether the realm has the webhook. */
  public boolean exists() {
    return hasValidName() && find("connector") != null;
  }

  private boolean hasValidName() {
    return name.text().matches("[a-z0-9_-]{1,56}");
  }

  /** Creates or changes the webhook, and returns descriptions of what it has created. */
  public List<String> add(Settings settings) {
    if (!hasValidName()) {
      throw node.refusal(
          "the name: expected up to 56 lower-case letters, digits, dashes and underscores");
    }
    Map<String, Object> before = find("connector");
    Map<String, Object> present = find("consumer");
    if (present != null && !name.procedure().equals(present.get("procedure"))) {
      throw node.refusal(
          String.format(
              Locale.ROOT,
              "the name %s is taken by a consumer that calls %s; choose another name",
              name.text(),
              present.get("procedure")));
    }
    Map<String, Object> connector = connector(before, settings);
    Map<String, Object> consumer = consumer(before == null ? null : present, settings);
    node.call("connector.check", List.of(realm, connector), Map.of());
    try (WebhookSetup setup = new WebhookSetup(node, realm)) {
      Map<String, Object> merged = Procedures.row(present);
      merged.putAll(consumer);
      if (!(merged.get("topic") instanceof String topic)) {
        throw node.refusal("the topic is missing");
      }
      setup.requireHistory(topic, setup.policy(merged.get("match")));
      setup.requireHistory(name.deadLetters(), MatchPolicy.EXACT);
      return before == null
          ? setup.create(name, connector, consumer)
          : setup.update(connector, consumer);
    }
  }

  private Map<String, Object> connector(@Nullable Map<String, Object> before, Settings settings) {
    Map<String, Object> connector = Procedures.row(before);
    if (before == null) {
      connector.put("name", name.document());
      connector.put("retries", 0L);
      connector.put("concurrency", 1_000L);
    }
    String url = settings.url();
    if (url != null) {
      connector.put(
          "base_url",
          url.startsWith(SECRET_URL) ? Map.of("secret", url.substring(SECRET_URL.length())) : url);
    } else if (before == null) {
      throw node.refusal("the URL is missing");
    }
    if (before == null || settings.signingSecret() != null) {
      setKeys(connector, List.of(newKey(settings.signingSecret())));
    }
    return connector;
  }

  /** Returns the fields of a new consumer, or those that change in an existing one. */
  private Map<String, Object> consumer(@Nullable Map<String, Object> present, Settings settings) {
    Map<String, Object> consumer = new LinkedHashMap<>(Map.of("name", name.document()));
    if (present == null) {
      consumer.put("procedure", name.procedure());
      consumer.put("details_arg", Webhooks.DETAILS_ARG);
      consumer.put("timeout", CONSUMER_TIMEOUT);
      consumer.put("backoff", Webhooks.DELAYS);
      consumer.put("attempts", Webhooks.DELAYS.size() + 1L);
      consumer.put("dead_letter", name.deadLetters());
    }
    consumer.compute("topic", (_, _) -> settings.topic());
    consumer.compute("match", (_, _) -> settings.match());
    consumer.compute("key", (_, _) -> settings.key());
    return consumer;
  }

  /** Adds a signing key: a named secret, or a generated key if that is null. */
  public void addKey(@Nullable String secret) {
    changeKeys(keys -> Stream.concat(Stream.of(newKey(secret)), keys.stream()).toList());
  }

  /** Removes all signing keys except the newest. */
  public void removeOldKeys() {
    changeKeys(keys -> keys.subList(0, 1));
  }

  private void changeKeys(UnaryOperator<List<?>> change) {
    Map<String, Object> connector = Procedures.row(call("connector.get", Map.of()));
    if (!(connector.get("procedures") instanceof List<?> procedures
        && Procedures.row(procedures.getFirst()).get("webhook") instanceof Map<?, ?> webhook
        && webhook.get("keys") instanceof List<?> keys)) {
      throw node.refusal("there is no " + name);
    }
    setKeys(connector, change.apply(keys));
    node.call("connector.load", List.of(realm, connector), Map.of());
  }

  private static Map<String, String> newKey(@Nullable String secret) {
    return secret == null
        ? Map.of("generated", UUID.randomUUID().toString())
        : Map.of("secret", secret);
  }

  private void setKeys(Map<String, Object> connector, List<?> keys) {
    connector.put(
        "procedures", List.of(Map.of("uri", name.procedure(), "webhook", Map.of("keys", keys))));
  }

  /** Returns the generated signing keys, newest first. */
  public List<?> keys() {
    return call("connector.reveal_keys", Map.of()) instanceof List<?> keys ? keys : List.of();
  }

  /** Resumes the webhook, whichever of its parts is paused. */
  public void resume() {
    call("connector.resume", Map.of());
    call("consumer.resume", Map.of());
  }

  /** Deletes the webhook. With {@code force}, it also gives up undelivered events. */
  public void remove(Map<String, ?> force) {
    Map<String, Object> consumer = find("consumer");
    boolean hasConsumer = consumer != null && name.procedure().equals(consumer.get("procedure"));
    if (hasConsumer) {
      call("consumer.delete", force);
    }
    if (!hasConsumer || find("connector") != null) {
      call("connector.delete", Map.of("force", true));
    }
  }

  /** Calls a procedure of the webhook's consumer or connector. */
  public @Nullable Object call(String procedure, Map<String, ?> kwargs) {
    return node.call(procedure, List.of(realm, name.document()), kwargs);
  }

  /** Returns the webhook's connector or consumer, or null if it does not exist. */
  private @Nullable Map<String, Object> find(String kind) {
    try {
      return Procedures.row(call(kind + ".get", Map.of()));
    } catch (RuntimeException refused) {
      if (String.valueOf(refused.getMessage()).contains("there is no " + name)) {
        return null;
      }
      throw refused;
    }
  }
}
