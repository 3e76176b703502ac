package io.starling.bench.inprocess;

import com.sun.net.httpserver.HttpServer;
import io.netty.channel.EventLoop;
import io.starling.kit.Feature;
import io.starling.kit.http.OutboundPolicy;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Counter;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Limits;
import io.starling.router.port.Outlet;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.telemetry.TraceExport;
import io.starling.transport.MemoryNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * What it costs to watch a node: the times of calls, {@code starling top}, {@code starling trace}
 * and OpenTelemetry, each off, on, and while somebody looks. Calls on one loop with 256 bytes of
 * payload, 32 of them open, beside 1,000 sessions that have called in the beginning. Each round
 * measures all cases, in an order of its own. A ratio is the median of those of the rounds, with
 * the quartiles. Only the time of the loop counts, not that of the thread that sends spans.
 *
 * <p>Arguments: rounds; seconds per measurement.
 */
public final class Watching {

  private static final Payload PAYLOAD = Payload.of("starling".repeat(32));
  private static final Uri PROCEDURE = Uri.of("com.example.procedure");
  private static final int WINDOW = 32;
  private static final int OTHERS = 1_000;
  private static final int ROUNDS_UNCOUNTED = 20;
  private static final double NO_COLLECTOR = -1;

  private Watching() {}

  /** What an administrator asks the node again and again, with the seconds in between. */
  private record Look(String procedure, Map<String, Object> kwargs, double pause) {

    static Look trace(String uri, boolean payload) {
      return new Look(
          "starling.nodes.trace",
          Map.of("name", "bench", "uri", uri, "payload", payload, "lines", 100L),
          0.5);
    }
  }

  private enum Case {
    USUAL("a node as it comes"),
    NO_TIMES("call times taken out"),
    NO_TOP("counting for top taken out"),
    TOP("somebody looks at top"),
    TRACE_OF_OTHERS("a trace of other URIs"),
    TRACE("a trace of these calls, with payloads"),
    SAMPLE_NONE("OpenTelemetry, sample 0"),
    SAMPLE_USUAL("OpenTelemetry, sample 0.01"),
    SAMPLE_ALL("OpenTelemetry, sample 1");

    private final String text;

    Case(String text) {
      this.text = text;
    }

    /** Returns the case whose node it is measured on: nodes differ a little, by their memory. */
    Case site() {
      return this == NO_TIMES || this == NO_TOP || this == TOP ? USUAL : this;
    }

    double sample() {
      return switch (this) {
        case SAMPLE_NONE -> 0;
        case SAMPLE_USUAL -> 0.01;
        case SAMPLE_ALL -> 1;
        default -> NO_COLLECTOR;
      };
    }

    List<Look> looks() {
      return switch (this) {
        case TOP -> List.of(new Look("starling.traffic", Map.of(), 2));
        case TRACE_OF_OTHERS -> List.of(Look.trace("org.*", false));
        case TRACE -> List.of(Look.trace("com.*", true));
        default -> List.of();
      };
    }
  }

  /** Runs it. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    if (!Switches.areThere()) {
      Switches.run(Watching.class, arguments);
      return;
    }
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 150;
    double seconds = arguments.length > 1 ? Double.parseDouble(arguments[1]) : 0.025;
    HttpServer collector = collector();
    String url = "http://127.0.0.1:" + collector.getAddress().getPort() + "/v1/traces";
    Map<Case, Site> sites = new EnumMap<>(Case.class);
    try {
      Map<Case, double[]> micros = new EnumMap<>(Case.class);
      List<Case> order = new ArrayList<>(List.of(Case.values()));
      Random random = new Random(1);
      for (int round = -ROUNDS_UNCOUNTED; round < rounds; round++) {
        Collections.shuffle(order, random);
        for (Case which : order) {
          Site site = sites.computeIfAbsent(which.site(), of -> new Site(of.sample(), url));
          micros.computeIfAbsent(which, _ -> new double[rounds])[Math.max(0, round)] =
              site.measure(which, seconds);
        }
      }
      report(micros);
    } finally {
      sites.values().forEach(Site::close);
      collector.stop(0);
    }
  }

  private static HttpServer collector() throws IOException {
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    return collector;
  }

  private static void report(Map<Case, double[]> micros) {
    double[] usual = Objects.requireNonNull(micros.get(Case.USUAL));
    Report.line("| | CPU us per message | ratio | quartiles |");
    Report.line("|---|--:|--:|--:|");
    micros.forEach(
        (which, of) -> {
          double[] ratios =
              IntStream.range(0, of.length).mapToDouble(i -> of[i] / usual[i]).sorted().toArray();
          Report.line(
              "| %s | %.3f | %.3f | %.2f to %.2f |",
              which.text,
              Report.median(Arrays.stream(of)),
              ratios[ratios.length / 2],
              ratios[ratios.length / 4],
              ratios[ratios.length * 3 / 4]);
        });
  }

  /** A node with a callee, which rests between its measurements. */
  private static final class Site implements AutoCloseable {

    private final Feature telemetry;
    private final MemoryNode node;
    private final EventLoop loop;
    private final Gauge gauge;

    Site(double sample, String url) {
      telemetry =
          sample == NO_COLLECTOR
              ? new Feature() {}
              : ServiceLoader.load(TraceExport.class)
                  .findFirst()
                  .orElseThrow()
                  .open(
                      new TraceExport.Collector(
                          url,
                          Map::of,
                          sample,
                          "bench",
                          "bench",
                          OutboundPolicy.DEFAULT.unrestricted(),
                          Map.of()));
      node = new MemoryNode(1, Limits.DEFAULT, ports());
      loop = node.loops().getFirst();
      gauge = new Gauge(List.of(node));
      Load.Callee callee = new Load.Callee(node, PAYLOAD);
      callee.register(PROCEDURE);
      loop.execute(callee::listen);
      addOthers();
    }

    /** Has sessions call, so that there is something to add up for who looks at top. */
    private void addOthers() {
      set(Case.USUAL);
      for (int i = 0; i < OTHERS; i++) {
        long before = node.count(Counter.RESULTS);
        Load.Caller other = new Load.Caller(node, PAYLOAD, PROCEDURE);
        other.start(1);
        Peer.await(() -> node.count(Counter.RESULTS) > before);
        other.stop();
      }
    }

    private Ports ports() {
      Ports open = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(MemoryNode.REALM))));
      return new Ports(
          open.realms(),
          open.authenticator(),
          open.authorizer(),
          open.services(),
          RemoteRoutes.NONE,
          Outlet.NONE,
          Descriptions.NONE,
          new ValueMemory(ValueLimits.DEFAULT),
          telemetry.extensions().get(Tracer.class, Tracer.NONE));
    }

    /** Returns the microseconds of a message, with its share of the answers to who looks. */
    double measure(Case which, double seconds) {
      set(which);
      double looking = 0;
      for (Look look : which.looks()) {
        looking += gauge.during(() -> ask(look)).cpuNanos() / 1e9 / look.pause;
      }
      Load.Caller caller = new Load.Caller(node, PAYLOAD, PROCEDURE);
      caller.start(WINDOW);
      gauge.watch(seconds / 5);
      Gauge.Span span = gauge.watch(seconds);
      caller.stop();
      return span.cpuMicros() / (1 - looking);
    }

    private void set(Case which) {
      loop.submit(
              () -> {
                Switches.isTrafficOff = which == Case.NO_TOP;
                Switches.areTimesOff = which == Case.NO_TIMES;
              })
          .syncUninterruptibly();
    }

    private void ask(Look look) {
      CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
      node.router()
          .client()
          .call(
              MemoryNode.REALM,
              Uri.of(look.procedure),
              Payload.of(List.of(), look.kwargs),
              Duration.ofMinutes(1),
              outcome::complete);
      if (outcome.join() instanceof CallOutcome.Failure failure) {
        throw new IllegalStateException(look + " failed: " + failure);
      }
    }

    @Override
    public void close() {
      node.close();
      telemetry.close();
    }
  }
}
