package io.starling.contracts;

import io.starling.contracts.ToolKind.Tool;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractSchemas;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.Topic;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Validator;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The descriptions from contracts and {@code tool} documents, indexed for the router and agents.
 *
 * <p>Threads: one writer at a time; reads take no lock.
 */
final class WrittenDescriptions implements Descriptions {

  private record OfRealm(
      Map<Uri, Map<String, Object>> procedures, Map<Uri, Map<String, Object>> topics) {}

  private final Map<Uri, OfRealm> realms = new ConcurrentHashMap<>();
  private final AtomicLong version = new AtomicLong();
  private final Validator validator;

  WrittenDescriptions(Validator validator) {
    this.validator = validator;
  }

  /**
   * Replaces a realm's descriptions. A tool document adds its keys to a contract's description of
   * the same URI, and replaces those that both have.
   */
  void index(Uri realm, List<Contract> contracts, List<Tool> tools) {
    Map<Uri, Map<String, Object>> procedures = new HashMap<>();
    Map<Uri, Map<String, Object>> topics = new HashMap<>();
    for (Contract contract : contracts) {
      for (Procedure procedure : contract.procedures()) {
        procedures.putIfAbsent(Uri.of(procedure.uri()), standalone(procedure.document(), contract));
      }
      for (Topic topic : contract.topics()) {
        if (topic.uri().parameters().isEmpty()) {
          topics.putIfAbsent(Uri.of(topic.uri().text()), standalone(topic.document(), contract));
        }
      }
    }
    for (Tool tool : tools) {
      (tool.isTopic() ? topics : procedures)
          .merge(tool.uri(), tool.description(), WrittenDescriptions::overridden);
    }
    if (procedures.isEmpty() && topics.isEmpty()) {
      realms.remove(realm);
    } else {
      realms.put(realm, new OfRealm(Copies.ofMap(procedures), Copies.ofMap(topics)));
    }
    version.incrementAndGet();
  }

  private static Map<String, Object> standalone(Map<String, Object> entry, Contract contract) {
    return ContractSchemas.map(entry, contract.shared()::standalone);
  }

  private static Map<String, Object> overridden(
      Map<String, Object> ofContract, Map<String, Object> ofTool) {
    ofContract.putAll(ofTool);
    return ofContract;
  }

  @Override
  public Validator validator() {
    return validator;
  }

  @Override
  public long version() {
    return version.get();
  }

  @Override
  public Map<Uri, Map<String, Object>> of(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.procedures;
  }

  @Override
  public Map<Uri, Map<String, Object>> topics(Uri realm) {
    OfRealm present = realms.get(realm);
    return present == null ? Map.of() : present.topics;
  }
}
