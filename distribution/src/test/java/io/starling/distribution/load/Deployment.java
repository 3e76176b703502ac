package io.starling.distribution.load;

import io.starling.distribution.load.Ledger.Account;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * What the operations act on. Publishers write to a durable history at a site of one to three
 * nodes. A follower, a consumer and a bridge to a centre read it.
 */
final class Deployment {

  static final String REALM = "shop";
  static final String PREFIX = "com.shop.";
  static final String ORDERS = PREFIX + "orders";
  static final String RETURNS = PREFIX + "returns";
  static final String DEAD_LETTERS = "com.billing.dead";
  static final String CONSUMER = "billing";
  static final String BRIDGE = "centre";
  static final String BRIDGE_USER = "site";

  static final String PROCEDURE = "com.billing.on_order";

  /** The first test key of RFC 8032. */
  private static final String PRIVATE_KEY =
      "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";

  private static final String PUBLIC_KEY =
      "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";

  final RandomGenerator random;
  final Cluster site;
  final Cluster centre;
  final Ledger ledger = new Ledger();
  final Account followed = ledger.newAccount("the follower", ORDERS);
  final Account consumed = ledger.newAccount("the consumer", ORDERS);
  final Account bridged = ledger.newAccount("the bridge", ORDERS);
  final Follower follower;
  final Worker worker;
  final List<Publisher> publishers;

  /** Whether the history of {@link #ORDERS} alone exists, in addition to the prefix history. */
  boolean hasNarrowHistory;

  Deployment(Path folder, int nodes, RandomGenerator random) throws IOException {
    this.random = random;
    List<Host> hosts = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      hosts.add(new Host(folder, "site-" + i, i, nodes > 1));
    }
    this.site = new Cluster(hosts, random);
    this.centre = new Cluster(List.of(new Host(folder, "centre", nodes, false)), random);
    this.follower = new Follower(site, ORDERS, followed);
    this.worker = new Worker(site, PROCEDURE, consumed, random);
    this.publishers =
        List.of(new Publisher(site, ledger, random), new Publisher(site, ledger, random));
  }

  /** Starts the nodes, configures them, and starts the applications. */
  void start() throws InterruptedException {
    centre.startAll();
    site.startAll();
    centre.change("realm.create", realm(Application.USER, BRIDGE_USER));
    centre.change("history.set", REALM, everlastingHistory(ORDERS));
    createRealm();
    createBridge();
    follower.start();
    worker.start();
    for (Publisher publisher : publishers) {
      publisher.start();
    }
  }

  /** Creates the site's realm with its histories and its consumer. */
  void createRealm() throws InterruptedException {
    site.change("realm.create", realm(Application.USER));
    site.change("history.set", REALM, everlastingHistory(DEAD_LETTERS));
    hasNarrowHistory = false;
    createHistory();
    createConsumer();
  }

  void createHistory() throws InterruptedException {
    setHistory(Map.of());
    ledger.releaseAll();
  }

  /** Sets the prefix history, with default bounds except for the given ones. */
  void setHistory(Map<String, Object> bounds) throws InterruptedException {
    Map<String, Object> history = new HashMap<>(bounds);
    history.putAll(Map.of("uri", PREFIX, "match", "prefix", "durable", true));
    site.change("history.set", REALM, history);
  }

  void createConsumer() throws InterruptedException {
    setConsumer();
    consumed.open();
  }

  /** Creates the consumer, or changes its window. */
  void setConsumer() throws InterruptedException {
    site.change(
        "consumer.create",
        REALM,
        Map.of(
            "name", CONSUMER,
            "topic", ORDERS,
            "procedure", PROCEDURE,
            "window", 1 + 4 * random.nextInt(3),
            "attempts", 3,
            "dead_letter", DEAD_LETTERS));
  }

  void editConsumer(String key, String value) throws InterruptedException {
    site.change("consumer.create", REALM, Map.of("name", CONSUMER, key, value));
  }

  /** Replays or discards all dead letters. */
  void resolveDeadLetters(String verb) throws InterruptedException {
    site.attempt("consumer.dead_letter." + verb, Map.of("all", true), REALM, CONSUMER);
  }

  void createBridge() throws InterruptedException {
    loadBridge(false);
    bridged.open();
  }

  /** Loads the bridge with an entry for the orders, or for the whole prefix. */
  void loadBridge(boolean isWide) throws InterruptedException {
    Map<String, Object> topics =
        Map.of(
            "uri", isWide ? PREFIX : ORDERS, "match", isWide ? "prefix" : "exact", "durable", true);
    site.change("bridge.load", bridgeTo(centre.anyHost(), topics));
  }

  static Map<String, Object> bridgeTo(Host remote, Map<String, Object> topics) {
    Map<String, Object> realm =
        Map.of(
            "uri",
            REALM,
            "authid",
            BRIDGE_USER,
            "cryptosign",
            Map.of("privkey", PRIVATE_KEY),
            "topics",
            List.of(topics));
    return Map.of("name", BRIDGE, "urls", List.of(remote.url()), "realms", List.of(realm));
  }

  static Map<String, Object> grant(String user, String... permissions) {
    return Map.of(
        "roles",
        List.of(user),
        "permissions",
        List.of(permissions),
        "uri",
        "com.",
        "match",
        "prefix");
  }

  /** The final check reads these histories, so their events must not expire. */
  private static Map<String, Object> everlastingHistory(String topic) {
    return Map.of("uri", topic, "durable", true, "time", "3650d");
  }

  static Map<String, Object> realm(String... users) {
    List<Object> accounts = new ArrayList<>();
    List<Object> grants = new ArrayList<>();
    for (String user : users) {
      accounts.add(
          user.equals(BRIDGE_USER)
              ? Map.of("username", user, "authorized_keys", List.of(PUBLIC_KEY))
              : Map.of("username", user));
      grants.add(grant(user, "wamp.publish", "wamp.subscribe", "wamp.register"));
    }
    return Map.of(
        "uri", REALM,
        "authmethods", List.of("trust", "cryptosign"),
        "users", accounts,
        "grants", grants,
        "sources", List.of(source("trust"), source("cryptosign")));
  }

  private static Map<String, Object> source(String method) {
    return Map.of("usernames", "all", "authmethod", method, "cidr", "127.0.0.0/8");
  }
}
