package io.starling.rabbitmq;

import io.starling.kit.DocumentFiles;
import io.starling.kit.Messaging;
import io.starling.kit.document.Document;
import io.starling.kit.rule.BrokerDriver;
import io.starling.kit.rule.BrokerRuleJob;
import io.starling.kit.rule.BrokerRuleKind;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleLosses;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The brokers of a node, and the start of their rules.
 *
 * <p>Threads: safe for all.
 */
final class RabbitBridge implements BrokerDriver<Rule> {

  /** Each entry has its own connection, with buffers and threads. */
  private static final long ENTRY_BYTES = 48 << 10;

  private static final long TLS_BYTES = 64 << 10;

  private final RabbitSettings settings;
  private final Map<String, Broker> brokers = new HashMap<>();
  private final ReadAhead readAhead;

  /**
   * Creates the brokers.
   *
   * @param current returns the settings with the latest credentials
   * @param library is called only if there is a connection
   */
  RabbitBridge(
      Supplier<RabbitSettings> current, Messaging messaging, Supplier<AmqpClient> library) {
    this.settings = current.get();
    this.readAhead = new ReadAhead(messaging.budget(), buffer());
    if (!settings.connections().isEmpty()) {
      AmqpClient client = library.get();
      settings
          .connections()
          .forEach(
              (name, it) ->
                  brokers.put(
                      name,
                      new Broker(
                          client,
                          () -> current.get().connections().getOrDefault(name, it),
                          messaging.outbound())));
    }
  }

  @Override
  public BrokerRuleKind<Rule> kind() {
    return new RuleKind();
  }

  @Override
  public String product() {
    return "RabbitMQ";
  }

  @Override
  public RuleLosses losses() {
    return RabbitLosses.OF_RULES;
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
  public long memoryOf(Rule rule) {
    Broker broker = brokers.get(rule.connection());
    long each = ENTRY_BYTES + (broker != null && broker.usesTls() ? TLS_BYTES : 0);
    return each * (rule.out().size() + rule.in().size());
  }

  @Override
  public @Nullable Conflict conflict(Rule rule, Collection<Document<Rule>> all) {
    String reason = QueueConflicts.of(rule, all, settings);
    return reason == null ? null : new Conflict(reason, "bind a second queue to the same exchange");
  }

  @Override
  public BrokerRuleJob start(Rule rule, RuleContext context, Map<String, String> checkpoint) {
    return new RuleJob(rule, context, brokers.get(rule.connection()), readAhead, checkpoint);
  }
}
