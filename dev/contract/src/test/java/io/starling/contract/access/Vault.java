package io.starling.contract.access;

import static io.starling.contract.node.Tenant.REALM;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.wamp.message.Receivers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One protected value of each kind. Each contains a marker that says what it is. */
final class Vault {

  static final String OWNER = "owner";
  static final List<String> OWNER_GROUPS = List.of("owners", "guests", Application.MEMBERS);
  static final String TOPIC = "com.vault.news";
  static final String PROCEDURE = "com.vault.open";

  /** What members may read. The rest belongs to the owner. */
  static final Set<String> FOR_MEMBERS =
      Set.of("event", "topic", "schema", "description", "result", "presence");

  /** A call that returns something from the vault. */
  record Read(String name, String procedure, List<?> args) {}

  static final List<Read> READS =
      List.of(
          new Read("open", PROCEDURE, List.of("key")),
          new Read("invalid", PROCEDURE, List.of()),
          new Read("procedures", "starling.procedure.list", List.of()),
          new Read("event", "starling.topic.get", List.of(TOPIC)),
          new Read(
              "topics",
              "starling.retained.topics",
              List.of("com.vault.", Map.of("match", "prefix"))));

  static final String CONSUMER = "billing";
  private static final Pattern MARKER = Pattern.compile("marked_([a-z]+)");
  private static final String CONTRACT =
      """
      name: vault
      version: 1.0.0
      procedures:
        com.vault.open:
          description: marked_description
          arguments: {properties: {marked_schema: {type: string}}, required: [marked_schema]}
          positional: [marked_schema]
      topics:
        com.vault.news: {description: marked_description}
      """;

  private final Tenant tenant;
  private final long subscription;
  private final long registration;
  private final Object task;

  Vault(Tenant tenant) {
    this(tenant, Account.LOCAL);
  }

  Vault(Tenant tenant, Account owner) {
    this.tenant = tenant;
    addOwner(owner);
    WampClient service = tenant.service();
    tenant.keepHistory();
    tenant.call("contract.load", REALM, CONTRACT);
    tenant.call("validation.load", REALM, Map.of("mode", "enforce"));
    registration = Testbed.get(service.register(PROCEDURE, _ -> "marked_result")).id();
    subscription = Testbed.get(service.subscribe(TOPIC, _ -> {})).id();
    for (String topic : List.of(TOPIC, "com.vault.marked_topic")) {
      Testbed.get(
          service.publish(
              PublishRequest.to(topic).withArgs("marked_event").withRetain().withAcknowledge()));
    }
    Testbed.get(service.call("starling.presence.join", TOPIC, Map.of("is", "marked_presence")));
    ticket(tenant, Map.of("device_id", "marked_ticket"));
    task = startTask();
    addDeadLetter();
  }

  private Object startTask() {
    tenant.call(
        "policy.load",
        REALM,
        Map.of("name", "jobs", "uri", "job.", "match", "prefix", "durable", true));
    try (WampClient owner = tenant.join(OWNER)) {
      Object started = Testbed.get(owner.call("starling.task.start", "job.marked_task")).value();
      return ((Map<?, ?>) started).get("id");
    }
  }

  private void addOwner(Account account) {
    tenant.call("group.add", REALM, Map.of("name", "owners"));
    account.add(tenant, OWNER, OWNER_GROUPS);
    tenant.call("grant.create", REALM, Tenant.grant("owners", "", "call", "publish", "subscribe"));
    tenant.call(
        "grant.create",
        REALM,
        Map.of(
            "roles",
            List.of("owners", Tenant.SERVICE),
            "uri",
            "*",
            "permissions",
            List.of("starling.issue", "starling.presence.join")));
    for (String selfService :
        List.of(
            "wamp.subscription.get_events",
            "wamp.session.",
            "starling.ticket.",
            "starling.consumer.")) {
      tenant.call("grant.create", REALM, Tenant.grant("all", selfService, "call"));
    }
  }

  private void addDeadLetter() {
    Testbed.get(
        tenant
            .service()
            .register(
                "worker.reject",
                _ -> {
                  throw new WampException("com.error.rejected", "marked_letter");
                }));
    tenant.call(
        "consumer.create",
        REALM,
        Map.of(
            "name",
            CONSUMER,
            "topic",
            "com.bills",
            "procedure",
            "worker.reject",
            "run_as",
            OWNER,
            "attempts",
            1,
            "dead_letter",
            Tenant.DEAD_LETTERS));
    tenant.publish("com.bills", "marked_letter", Receivers.ALL);
    tenant.await().until(() -> possessions().contains("letter"));
  }

  static String ticket(Tenant tenant, Map<String, ?> keywords) {
    try (WampClient owner = tenant.join(OWNER)) {
      Object issued =
          Testbed.get(owner.call(CallRequest.to("starling.ticket.issue").withKwargs(keywords)))
              .value();
      return (String) ((Map<?, ?>) issued).get("ticket");
    }
  }

  /** Returns the argument lists that name something in the vault. */
  List<List<?>> arguments() {
    return List.of(
        List.of(),
        List.of(TOPIC),
        List.of(PROCEDURE),
        List.of(CONSUMER),
        List.of(task),
        List.of(subscription),
        List.of(registration),
        List.of("com.vault.", Map.of("match", "prefix")));
  }

  /** Returns the markers of what the owner still has. */
  Set<String> possessions() {
    String stored = tenant.call("realm.task.get", REALM, task).toString();
    return markersIn(
        tenant.call("ticket.list", REALM, OWNER)
            + (stored.contains("state=waiting") ? stored : "")
            + Tenant.outcome(
                tenant.service().call("starling.consumer.dead_letter.list", CONSUMER)));
  }

  static Set<String> markersIn(String output) {
    return MARKER
        .matcher(output)
        .results()
        .map(it -> it.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
