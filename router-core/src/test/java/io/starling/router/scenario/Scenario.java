package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.CallPolicies;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Descriptions;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.RoutingSettings.UriStrictness;
import io.starling.router.port.TrustLevels;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.router.simulation.SimulatedClient;
import io.starling.router.simulation.SimulatedCluster;
import io.starling.router.simulation.SimulatedNetwork;
import io.starling.router.simulation.SimulatedRouter;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;

/**
 * A script of a few peers and a router, one act per line:
 *
 * <pre>
 *   A joins                            HELLO to realm1, WELCOME comes; $A is the session id
 *   A joins lenient as al/staff without call_canceling, call_timeout
 *   A connects                         no HELLO yet
 *   A -> [32, 1, {}, 'com.topic']      sends, and the router works until it rests
 *   A => [32, 1, {}, 'com.topic']      sends, and the router does not run yet
 *   A <- [33, 1, $sub]                 the next message that A got looks so ({@link Pattern})
 *   A <- nothing                       A got no other message
 *   A <- closed PROTOCOL_VIOLATION     the router has closed the connection
 *   A is lost                          the transport breaks
 *   A returns, A moves                another transport, on the next node and loop; with the old one lost or not
 *   A stalls, A reads                  stops and resumes taking what the router sends
 *   A is paused, A is not paused       the router does not read, reads from A
 *   after 200 ms                       time passes
 *   C connects to node 1               nodes count from 1; without it each is on the next
 *   node 1 dies, node 1 starts         its process ends without a word, and another one begins
 *   node 1 is dead                     the others have given it up
 *   node 1 freezes, node 1 thaws       its process stops for a while; connections stay
 *   node 1 drains                      it takes no new calls of other nodes
 *   node 1 loses node 2, finds node 2  their link is cut, and made again
 *   node 1 alone, node 1 back          its links to all others are cut, and made again
 *   node 1 ignores node 2, hears node 2   what node 2 sends waits, and comes
 * </pre>
 *
 * <p>At the end nobody may have got a message that the script did not mention, and the router must
 * have forgotten all sessions.
 *
 * <p>Realms: {@code realm1} is strict, {@code lenient} is not, {@code never} and {@code always} are
 * strict realms with this disclosure, {@code relay} relays {@code x_trace}, {@code short} cuts
 * calls to one second and {@code long} cuts none, {@code narrow} has strict URIs, {@code trust}
 * trusts {@code al} (5), {@code staff} (2) and {@code guest} (0) and has {@code com.old} and the
 * topic {@code com.news} described, {@code history} remembers {@code com.log}, what begins with
 * {@code com.pre.} and what is like {@code com..wild}.
 */
final class Scenario implements AutoCloseable {

  private static final java.util.regex.Pattern VARIABLE =
      java.util.regex.Pattern.compile("\\$(\\w+)");

  private final TestAuthenticator authenticator = new TestAuthenticator(() -> cluster().instant());
  private final TestAuthorizer authorizer = new TestAuthorizer();
  private final TestServices services = new TestServices();
  private final TestOutlet outlet = new TestOutlet();
  private final TestTracer tracer = new TestTracer();
  private final CallPolicies policies = new CallPolicies();
  private final ValueMemory values = new ValueMemory(new ValueLimits(64 << 20, 1 << 20));
  private final Map<Uri, RealmSettings> realms = new HashMap<>();
  private final Topology topology;
  private final SimulatedCluster cluster;
  private final Map<String, Actor> actors = new LinkedHashMap<>();
  private final Map<String, Object> variables = new HashMap<>();
  private int transports;

  Scenario(Topology topology, Limits limits) {
    this(topology, topology.nodes, limits);
  }

  /** Uses a topology's loops and encoding on any number of nodes. */
  Scenario(Topology topology, int nodes, Limits limits) {
    this.topology = topology;
    realms().forEach(this::put);
    this.cluster =
        SimulatedCluster.of(
            new SimulatedRouter.Settings(
                topology.loops,
                topology.encoding,
                limits,
                new Ports(
                    realms::get,
                    authenticator,
                    authorizer,
                    services,
                    RemoteRoutes.NONE,
                    outlet,
                    new Written(),
                    values,
                    tracer,
                    policies)),
            nodes,
            topology.name().hashCode());
  }

  /** What administrators have written. */
  private static final class Written implements Descriptions {

    private static final Uri REALM = Uri.of("trust");

    @Override
    public Map<Uri, Map<String, Object>> of(Uri realm) {
      return realm.equals(REALM) ? Map.of(Uri.of("com.old"), Map.of("title", "Written")) : Map.of();
    }

    @Override
    public Map<Uri, Map<String, Object>> topics(Uri realm) {
      return realm.equals(REALM) ? Map.of(Uri.of("com.news"), Map.of("title", "News")) : Map.of();
    }
  }

  private static List<RealmSettings> realms() {
    return List.of(
        RealmSettings.strict(Uri.of("realm1")),
        RealmSettings.lenient(Uri.of("lenient")),
        strict("never", UriStrictness.LOOSE, Disclosure.NEVER),
        strict("always", UriStrictness.LOOSE, Disclosure.ALWAYS),
        strict("relay", List.of("x_trace", "_trace"), 600, TrustLevels.NONE),
        strict("short", List.of(), 1, TrustLevels.NONE),
        strict("long", List.of(), 0, TrustLevels.NONE),
        strict("narrow", UriStrictness.STRICT, Disclosure.NEGOTIATED),
        strict(
            "trust",
            List.of(),
            600,
            new TrustLevels(Map.of("al", 5), Map.of("staff", 2, "guest", 0))),
        strict("history", List.of("x_trace"), 600, new TrustLevels(Map.of("al", 5), Map.of()))
            .withHistories(
                List.of(
                    history(MatchPolicy.EXACT, "com.log"),
                    history(MatchPolicy.PREFIX, "com.pre."),
                    history(MatchPolicy.WILDCARD, "com..wild"))));
  }

  private static HistorySettings history(MatchPolicy match, String uri) {
    return new HistorySettings(match, Uri.of(uri), 10_000, 16 << 20, Duration.ofHours(1));
  }

  static RealmSettings strict(String name, UriStrictness uris, Disclosure disclosure) {
    return strict(name, uris, disclosure, List.of(), 600, TrustLevels.NONE);
  }

  private static RealmSettings strict(
      String name, List<String> relayed, int seconds, TrustLevels trust) {
    return strict(name, UriStrictness.LOOSE, Disclosure.NEGOTIATED, relayed, seconds, trust);
  }

  private static RealmSettings strict(
      String name,
      UriStrictness uris,
      Disclosure disclosure,
      List<String> relayed,
      int seconds,
      TrustLevels trust) {
    return new RealmSettings(
        Uri.of(name),
        new RoutingSettings(
            Conformance.STRICT,
            Conformance.STRICT,
            Conformance.STRICT,
            uris,
            disclosure,
            relayed,
            Duration.ofSeconds(seconds),
            trust,
            List.of()));
  }

  /** Adds a realm to the directory, or gives it other settings. */
  void put(RealmSettings realm) {
    realms.put(realm.uri(), realm);
  }

  /** Removes a realm from the directory. */
  void removeRealm(Uri realm) {
    realms.remove(realm);
  }

  TestAuthenticator authenticator() {
    return authenticator;
  }

  TestAuthorizer authorizer() {
    return authorizer;
  }

  TestServices services() {
    return services;
  }

  TestOutlet outlet() {
    return outlet;
  }

  TestTracer tracer() {
    return tracer;
  }

  CallPolicies policies() {
    return policies;
  }

  ValueMemory values() {
    return values;
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  /** The router of the first node, which may be the only one. */
  SimulatedRouter router() {
    return cluster.router(0);
  }

  SimulatedClient client(String name) {
    return actor(name).client();
  }

  long variable(String name) {
    return (Long) variables.get(name);
  }

  // ---------------------------------------------------------------------------- the script

  /** Plays lines of a script. */
  void play(String script) {
    script
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .forEach(this::playLine);
  }

  private void playLine(String line) {
    String[] words = line.split("\\s+", 3);
    String rest = words.length < 3 ? "" : words[2];
    try {
      switch (words[0]) {
        case "after" -> cluster.after(Duration.ofMillis(Long.parseLong(words[1])));
        case "node" -> steer(Integer.parseInt(words[1]) - 1, rest.split("\\s+"));
        default -> act(words[0], words[1], rest);
      }
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("in \"" + line + "\": " + e.getMessage(), e);
    }
  }

  private void steer(int node, String[] what) {
    SimulatedNetwork network = cluster.network();
    int other = what.length == 3 ? Integer.parseInt(what[2]) - 1 : -1;
    switch (what[0]) {
      case "dies" -> cluster.kill(node);
      case "starts" -> cluster.restart(node);
      case "is" -> cluster.mourn(node);
      case "freezes" -> cluster.freeze(node);
      case "thaws" -> cluster.thaw(node);
      case "drains" -> network.drain(node);
      case "alone" -> forOthers(node, network::part);
      case "back" -> forOthers(node, network::rejoin);
      case "loses" -> network.part(node, other);
      case "finds" -> network.rejoin(node, other);
      case "ignores" -> network.hold(other, node);
      case "hears" -> network.release(other, node);
      default -> throw new IllegalArgumentException("unknown verb " + what[0]);
    }
    cluster.run();
  }

  private void forOthers(int node, BiConsumer<Integer, Integer> what) {
    for (int other = 0; other < cluster.nodes(); other++) {
      if (other != node) {
        what.accept(node, other);
      }
    }
  }

  private void act(String name, String verb, String rest) {
    switch (verb) {
      case "connects" -> connect(name, rest);
      case "joins" -> join(name, rest);
      case "->" -> {
        actor(name).client().sendJson(json(rest));
        cluster.run();
      }
      case "=>" -> actor(name).client().sendJson(json(rest));
      case "<-" -> expect(actor(name), rest);
      case "is" -> state(actor(name), rest);
      case "returns", "moves" -> {
        SimulatedClient before = actor(name).client();
        transports++;
        int node = (before.router().node() + 1) % cluster.nodes();
        actor(name)
            .moveTo(cluster.router(node).connect(transports % topology.loops, before.format()));
      }
      case "stalls" -> actor(name).client().stall();
      case "reads" -> {
        actor(name).client().unstall();
        cluster.run();
      }
      default -> throw new IllegalArgumentException("unknown verb " + verb);
    }
  }

  private void state(Actor actor, String state) {
    switch (state) {
      case "lost" -> {
        actor.client().lose();
        cluster.run();
      }
      case "paused" -> assertThat(actor.client().isPaused()).isTrue();
      case "not paused" -> assertThat(actor.client().isPaused()).isFalse();
      default -> throw new IllegalArgumentException("unknown state " + state);
    }
  }

  Actor actor(String name) {
    Actor actor = actors.get(name);
    if (actor == null) {
      throw new IllegalArgumentException("nobody is called " + name);
    }
    return actor;
  }

  private Actor connect(String name, String where) {
    int number = actors.size();
    int place =
        where.startsWith("to node ")
            ? Integer.parseInt(where.substring("to node ".length())) - 1
            : number;
    SerializerFormat[] formats = SerializerFormat.values();
    SimulatedClient client = cluster.connect(place, formats[number % formats.length]);
    Actor actor = new Actor(name, client);
    actors.put(name, actor);
    return actor;
  }

  /** Sends a JSON text with variables replaced and single quotes for double ones. */
  private String json(String text) {
    Matcher matcher = VARIABLE.matcher(text.replace('\'', '"'));
    return matcher.replaceAll(
        match -> String.valueOf(variables.getOrDefault(match.group(1), "unbound")));
  }

  private void expect(Actor actor, String expected) {
    cluster.run();
    if (expected.equals("nothing")) {
      assertThat(actor.unexpected()).as("what %s got", actor.name()).isEmpty();
    } else if (expected.startsWith("closed")) {
      assertThat(actor.client().closed())
          .isEqualTo(CloseCause.valueOf(expected.substring("closed ".length())));
    } else {
      String found = actor.next();
      assertThat(found).as("the next message of %s", actor.name()).isNotNull();
      if (!Pattern.matches(Pattern.parse(expected), Pattern.parse(found), variables)) {
        throw new AssertionError(
            "%s got %s, expected %s with %s".formatted(actor.name(), found, expected, variables));
      }
    }
  }

  // --------------------------------------------------------------------------------- joining

  private void join(String name, String rest) {
    String[] parts = rest.split("without", 2);
    List<String> words = List.of(parts[0].strip().split("\\s+"));
    String realm =
        words.getFirst().isEmpty() || words.getFirst().equals("as") ? "realm1" : words.getFirst();
    int as = words.indexOf("as");
    String[] identity = (as < 0 ? name.toLowerCase() + "/user" : words.get(as + 1)).split("/");
    Actor actor = actors.containsKey(name) ? actor(name) : connect(name, "");
    actor
        .client()
        .send(
            new Hello(
                Uri.of(realm),
                HelloDetails.anonymous(roles(parts.length == 1 ? "" : parts[1]))
                    .withAuthid(identity[0])
                    .withAuthrole(identity[1])));
    variables.remove(name);
    expect(actor, "[2, $" + name + ", {...}]");
  }

  /** All roles of a client with all features, but for those named. */
  private static PeerRoles roles(String without) {
    EnumSet<Feature> features = EnumSet.allOf(Feature.class);
    features.remove(Feature.PAYLOAD_TRANSPARENCY); // It would select Autobahn's dialect.
    Arrays.stream(without.split(","))
        .map(String::strip)
        .filter(feature -> !feature.isEmpty())
        .forEach(feature -> features.remove(Feature.valueOf(feature.toUpperCase())));
    PeerRoles.Builder roles = new PeerRoles.Builder();
    for (Role role : Role.values()) {
      if (role.isClient()) {
        roles.add(role, features.toArray(Feature[]::new));
      }
    }
    return roles.build();
  }

  // ------------------------------------------------------------------------------- the end

  @Override
  public void close() {
    cluster.run();
    actors.forEach((name, actor) -> expect(actor, "nothing"));
    cluster.close();
  }
}
