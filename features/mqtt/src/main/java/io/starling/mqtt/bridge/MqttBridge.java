package io.starling.mqtt.bridge;

import io.starling.kit.DocumentFiles;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.rule.BrokerDriver;
import io.starling.kit.rule.BrokerRuleJob;
import io.starling.kit.rule.BrokerRuleKind;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleLosses;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The remote brokers of a node, and the start of their rules.
 *
 * <p>Threads: safe for all.
 */
final class MqttBridge implements BrokerDriver<MqttRule> {

  private static final long CONNECTION_BYTES = 16 << 10;
  private static final long TLS_BYTES = 64 << 10;
  private static final long ENTRY_BYTES = 4 << 10;

  /** The read buffer of a rule that receives, and the messages that it can always hold. */
  private static final long RECEIVING_BYTES = (128 << 10) + IncomingFlow.GUARANTEED_BYTES;

  private final MqttBridgeSettings settings;
  private final Map<String, RemoteBroker> brokers = new HashMap<>();

  /** {@code current} returns the settings with the latest credentials. */
  MqttBridge(Supplier<MqttBridgeSettings> current, OutboundPolicy outbound) {
    this.settings = current.get();
    settings
        .connections()
        .forEach(
            (name, it) ->
                brokers.put(
                    name,
                    new RemoteBroker(
                        () -> current.get().connections().getOrDefault(name, it), outbound)));
  }

  @Override
  public BrokerRuleKind<MqttRule> kind() {
    return new MqttRuleKind();
  }

  @Override
  public String product() {
    return "MQTT";
  }

  @Override
  public RuleLosses losses() {
    return MqttBridgeLosses.OF_RULES;
  }

  @Override
  public DocumentFiles files() {
    return settings.files();
  }

  @Override
  public int buffer() {
    return settings.buffer().toIntBytes();
  }

  @Override
  public boolean hasConnection(String name) {
    return brokers.containsKey(name);
  }

  @Override
  public long memoryOf(MqttRule rule) {
    RemoteBroker broker = brokers.get(rule.connection());
    return CONNECTION_BYTES
        + (broker != null && broker.usesTls() ? TLS_BYTES : 0)
        + (rule.in().isEmpty() ? 0 : RECEIVING_BYTES)
        + ENTRY_BYTES * (rule.out().size() + rule.in().size());
  }

  @Override
  public @Nullable Conflict conflict(MqttRule rule, Collection<Document<MqttRule>> all) {
    for (Document<MqttRule> document : all) {
      MqttRule other = document.content();
      if (other.name().equals(rule.name()) || !isSameBroker(rule, other)) {
        continue;
      }
      if (rule.clientId() != null && rule.clientId().equals(other.clientId())) {
        return new Conflict(
            "the rule " + other.name() + " already uses the client id " + rule.clientId(),
            "the two would disconnect each other, so choose another client_id");
      }
      // On one connection, the realm's mark stops the echo.
      if (!rule.connection().equals(other.connection())
          && (rule.sendsBackEventsOf(other) || other.sendsBackEventsOf(rule))) {
        return new Conflict(
            "messages would loop between this rule and the rule " + other.name(),
            "their connections lead to the same broker, so give both the same connection");
      }
    }
    return null;
  }

  private boolean isSameBroker(MqttRule rule, MqttRule other) {
    RemoteBrokerSettings one = settings.connections().get(rule.connection());
    RemoteBrokerSettings another = settings.connections().get(other.connection());
    return rule.connection().equals(other.connection())
        || (one != null && another != null && !Collections.disjoint(one.urls(), another.urls()));
  }

  /** A rule from a file gets no incarnation, because all nodes must store it alike. */
  private static void keepIncarnation(Edit<MqttRule> edit) {
    Document<MqttRule> before = edit.before();
    MqttRule rule = edit.document().content();
    Map<String, String> state = new HashMap<>(rule.starts());
    if (before != null) {
      state.compute(MqttRule.INCARNATION, (key, _) -> before.content().starts().get(key));
    } else if (edit.call() != null) {
      state.put(MqttRule.INCARNATION, HexFormat.of().toHexDigits(new Random().nextInt()));
    }
    edit.store(edit.document().with(rule.withStarts(state)));
  }

  @Override
  public void prepare(Edit<MqttRule> edit) {
    keepIncarnation(edit);
    Document<MqttRule> before = edit.before();
    MqttRule after = edit.document().content();
    if (before != null
        && before.content().receivesReliably()
        && (after.in().isEmpty()
            || !after.sharesSessionWith(before.content())
            || (before.isPaused() && !after.receivesAllOf(before.content())))) {
      edit.discards(
          "any messages that wait in the rule's session at the broker, which cannot be counted",
          () -> {});
    }
  }

  @Override
  public BrokerRuleJob start(MqttRule rule, RuleContext context, Map<String, String> checkpoint) {
    return new MqttRuleJob(rule, context, brokers.get(rule.connection()), checkpoint);
  }
}
