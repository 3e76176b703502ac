package io.starling.distribution.endurance;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.distribution.endurance.NodeLayout.Listener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The definition of a round. One {@link Tenant} moves into a realm that stays, and deletes its
 * objects one by one. Another moves into a new realm, which is deleted while it is in use. Each
 * round differs from the others only in its names, and in the nodes' turns.
 */
final class Rounds {

  static final String LASTING_REALM = "lasting";

  /** An MQTT listener serves one realm. So this one is deleted and returns under the same name. */
  static final String SEASONAL_REALM = "seasonal";

  /** The prefix of a history that stays, and whose events expire. */
  static final String JOURNAL = "com.journal.";

  /** The procedure of a consumer that stays, and whose workers come and go. */
  static final String BOOKKEEPER = "com.bookkeeper";

  /** Tombstones of retained events last for a week, unless a realm has more than this. */
  private static final int RETAINED_TOMBSTONES_MAX = 1_000;

  private final Clients clients;
  private final String partner;
  private final WampClient resident;

  /**
   * Creates the realm that stays, with one user whose session stays too.
   *
   * @param partnerPort refuses the connections of all rules
   */
  Rounds(Clients clients, int partnerPort) throws InterruptedException {
    this.clients = clients;
    this.partner = "://127.0.0.1:" + partnerPort;
    createRealm(0, LASTING_REALM);
    List<String> permissions = List.of("wamp.call", "wamp.publish", "starling.issue");
    Map<String, ?> grant =
        Map.of("roles", List.of("resident"), "permissions", permissions, "uri", "*");
    clients.administer(0, "user.add", List.of(LASTING_REALM, Map.of("username", "resident")));
    clients.administer(0, "grant.create", List.of(LASTING_REALM, grant));
    this.resident = clients.join(0, LASTING_REALM, "resident");
    fillRetainedTombstones();
  }

  private void fillRetainedTombstones() throws InterruptedException {
    IntStream.range(0, RETAINED_TOMBSTONES_MAX)
        .mapToObj(each -> PublishRequest.to("com.state.old." + each).withArgs(each))
        .map(event -> resident.publish(event.withRetain().withTtl("1s").withAcknowledge()))
        .toList()
        .forEach(CompletableFuture::join);
    Thread.sleep(Duration.ofSeconds(2));
  }

  void run(int round) throws Exception {
    Map<String, ?> ticket =
        Map.of("expiry_time_secs", Tenant.LIFETIME, "device_id", "phone_r" + round);
    resident.call(CallRequest.to("starling.ticket.issue").withKwargs(ticket)).join();

    try (Tenant tenant = new Tenant(clients, LASTING_REALM, round, partner)) {
      tenant.moveIn();
      tenant.work();
      tenant.useDevice(Listener.LASTING_MQTT);
      tenant.deleteObjects();
    }

    String realm = "realm_r" + round;
    createRealm(round, realm);
    try (Tenant tenant = new Tenant(clients, realm, round, partner)) {
      tenant.moveIn();
      tenant.work();
      tenant.deleteRealm();
    }

    createRealm(round, SEASONAL_REALM);
    try (Tenant tenant = new Tenant(clients, SEASONAL_REALM, round, partner)) {
      tenant.signUp();
      tenant.useDevice(Listener.SEASONAL_MQTT);
      tenant.deleteRealm();
    }
  }

  private void createRealm(int node, String uri) {
    List<String> methods = List.of("trust", "ticket", "wampcra");
    List<?> sources =
        methods.stream()
            .map(method -> Map.of("usernames", "all", "authmethod", method, "cidr", "127.0.0.0/8"))
            .toList();
    Map<String, ?> journal =
        Map.of("uri", JOURNAL, "match", "prefix", "durable", true, "time", "1m", "size", "1MiB");
    Map<String, ?> realm =
        Map.of(
            "uri",
            uri,
            "authmethods",
            methods,
            "sources",
            sources,
            "event_history",
            List.of(journal));
    Map<String, ?> consumer =
        Map.of(
            "name", "bookkeeper",
            "topic", JOURNAL,
            "match", "prefix",
            "procedure", BOOKKEEPER,
            "key", "{{event.kwargs.customer}}");
    clients.administer(node, "realm.create", List.of(realm));
    clients.administer(node, "consumer.create", List.of(uri, consumer));
  }
}
