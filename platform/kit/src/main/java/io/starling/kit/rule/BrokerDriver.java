package io.starling.kit.rule;

import io.starling.kit.DocumentFiles;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The broker-specific part of a bridge. A {@link BrokerRuleFeature} does the rest.
 *
 * @param <R> the bridge's rules
 */
public interface BrokerDriver<R extends BrokerRule> {

  /** Why a rule cannot run together with another one, and what its author can do. */
  record Conflict(String reason, String remedy) {}

  BrokerRuleKind<R> kind();

  /** Returns the protocol or product, as messages name it, such as {@code RabbitMQ}. */
  String product();

  RuleLosses losses();

  /** Returns the files that are loaded at each start. */
  DocumentFiles files();

  /** Returns the bytes that each entry may hold. */
  int buffer();

  /** Returns whether this node's configuration has a connection. */
  boolean hasConnection(String name);

  /** Returns the bytes that a running rule takes without any messages. */
  long memoryOf(R rule);

  /** Returns a conflict with one of the other rules; null if there is none. */
  @Nullable Conflict conflict(R rule, Collection<Document<R>> all);

  /** Examines the replacement of a rule, for what it would discard at the broker. */
  default void prepare(Edit<R> edit) {}

  /** Starts a rule, even if its connection is missing. */
  BrokerRuleJob start(R rule, RuleContext context, Map<String, String> checkpoint);
}
