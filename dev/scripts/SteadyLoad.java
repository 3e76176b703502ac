import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.WampClient;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The load of {@code dev/scripts/steady-load}: each place has a client, which makes way for a new
 * one after a while.
 */
final class SteadyLoad {

  private static final int PLACES = 400;
  private static final int OPEN_MAX = 256;
  private static final int SECONDS_A_ROW = 10;
  private static final int EVENTS_PER_CALLS = 10;
  private static final double PART = 0.7;
  private static final double MICROS_A_MILLI = 1e3;

  private final String ready;
  private final String daemon;
  private final ClientLoops loops = ClientLoops.create(1);
  private final AtomicReferenceArray<WampClient> clients = new AtomicReferenceArray<>(PLACES);
  private final AtomicLong open = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong left = new AtomicLong();
  private final AtomicLong joined = new AtomicLong();
  private final Recorder latencies = new Recorder(3);

  private SteadyLoad(String ready, String daemon) {
    this.ready = ready;
    this.daemon = daemon;
  }

  public static void main(String[] arguments) {
    int status = 0;
    try (PrintStream rows = new PrintStream(Files.newOutputStream(Path.of(arguments[3])))) {
      new SteadyLoad(Files.readString(Path.of(arguments[0])), arguments[1])
          .run(Integer.parseInt(arguments[2]), Long.parseLong(arguments[4]), rows);
    } catch (Exception e) {
      e.printStackTrace();
      status = 1;
    }
    System.exit(status); // Whatever a client still waits for.
  }

  /** Zero as the rate is for a part of what the node can take at the start. */
  private void run(int seconds, long wanted, PrintStream rows) throws Exception {
    for (int place = 0; place < PLACES; place++) {
      join(place);
    }
    callFor(3 * SECONDS_A_ROW, wanted == 0 ? Long.MAX_VALUE : wanted); // Those of the compiler.
    long rate = wanted == 0 ? bearable() : wanted;
    System.out.printf("%,d calls a second, and an event for every %d%n", rate, EVENTS_PER_CALLS);
    latencies.reset();
    failed.set(0);
    left.set(0);
    joined.set(0);

    row(rows, "seconds", "memory", "heap", "median", "99 %", "calls", "failed", "left", "joined");
    for (int row = 1; row * SECONDS_A_ROW <= seconds; row++) {
      answered.set(0);
      callFor(SECONDS_A_ROW, rate);
      long calls = answered.get();
      Histogram last = latencies.getIntervalHistogram();
      row(
          rows,
          row * SECONDS_A_ROW,
          memory(),
          heap(),
          last.getValueAtPercentile(50) / MICROS_A_MILLI,
          last.getValueAtPercentile(99) / MICROS_A_MILLI,
          calls,
          failed.getAndSet(0),
          left.getAndSet(0),
          joined.getAndSet(0));
    }
  }

  private long bearable() {
    long before = answered.get();
    callFor(SECONDS_A_ROW, Long.MAX_VALUE);
    return Math.max(1, (long) (PART * (answered.get() - before) / SECONDS_A_ROW));
  }

  private static void row(PrintStream rows, Object... cells) {
    String row = String.join(",", java.util.Arrays.stream(cells).map(String::valueOf).toList());
    rows.println(row);
    rows.flush();
    System.out.println(row);
  }

  /**
   * Puts a new client in a place, which registers and subscribes, and makes way after 5 to 60
   * seconds.
   */
  private void join(int place) {
    WampClient.connect(
            ClientConfig.builder(address("http", "ws://") + "/ws", "com.example")
                .loops(loops)
                .build())
        .thenCompose(
            client ->
                client
                    .register("com.example.procedure." + place, invocation -> invocation.args())
                    .thenCompose(_ -> client.subscribe("com.example.topic." + place / 4, _ -> {}))
                    .thenApply(_ -> client))
        .whenComplete(
            (client, failure) -> {
              joined.incrementAndGet();
              clients.set(place, client);
              if (failure != null) {
                fail("a client did not join", failure);
              }
              loops
                  .scheduler()
                  .schedule(
                      () -> leave(place, client),
                      ThreadLocalRandom.current().nextLong(5_000, 60_000),
                      TimeUnit.MILLISECONDS);
            });
  }

  private void leave(int place, WampClient client) {
    clients.set(place, null);
    if (client == null) {
      join(place);
    } else {
      client.leave().whenComplete((_, _) -> join(place));
    }
  }

  /** Calls between any two places at a rate; latencies count from when a call was due. */
  private void callFor(int seconds, long rate) {
    long begun = System.nanoTime();
    long end = begun + TimeUnit.SECONDS.toNanos(seconds);
    for (long number = 0; ; number++) {
      long due = rate == Long.MAX_VALUE ? System.nanoTime() : begun + (long) (number * 1e9 / rate);
      if (due - end >= 0) {
        return;
      }
      while (System.nanoTime() - due < 0 || open.get() >= OPEN_MAX) {
        LockSupport.parkNanos(100_000);
      }
      call(number, due);
    }
  }

  private void call(long number, long due) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int place = random.nextInt(PLACES);
    int other = random.nextInt(PLACES);
    WampClient client = clients.get(place);
    WampClient callee = clients.get(other);
    if (client == null || callee == null) {
      return;
    }
    open.incrementAndGet();
    client
        .call("com.example.procedure." + other, "x".repeat(200))
        .whenComplete(
            (_, failure) -> {
              open.decrementAndGet();
              if (failure == null) {
                answered.incrementAndGet();
              } else if (clients.get(place) != client || clients.get(other) != callee) {
                left.incrementAndGet(); // One of both went while the call was open.
              } else {
                fail("a call failed", failure);
              }
              latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - due));
            });
    if (number % EVENTS_PER_CALLS == 0) {
      client.publish("com.example.topic." + other / 4, number);
    }
  }

  private void fail(String what, Throwable failure) {
    failed.incrementAndGet();
    System.out.println(what + ": " + failure);
  }

  private String address(String listener, String scheme) {
    Matcher found = Pattern.compile('"' + listener + "\":\"([^\"]*)\"").matcher(ready);
    if (!found.find()) {
      throw new IllegalStateException("no listener " + listener + " in " + ready);
    }
    return scheme + found.group(1);
  }

  /** The memory of the node in MB, as the system sees it. */
  private long memory() throws IOException {
    String status = Files.readString(Path.of("/proc", daemon, "status"));
    return Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1")) >> 10;
  }

  /** What is in use of the heap in MB, with garbage. */
  private long heap() throws IOException, InterruptedException {
    String page =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(address("admin-http", "http://") + "/metrics"))
                    .timeout(Duration.ofSeconds(30))
                    .build(),
                BodyHandlers.ofString())
            .body();
    return (long)
            Pattern.compile("(?m)^jvm_memory_used_bytes\\{area=\"heap\".*} (\\S+)$")
                .matcher(page)
                .results()
                .mapToDouble(line -> Double.parseDouble(line.group(1)))
                .sum()
        >> 20;
  }
}
