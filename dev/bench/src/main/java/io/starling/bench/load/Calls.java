package io.starling.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** One operation is a call, which is two routed messages: the invocation and the result. */
@Command(
    name = "rpc",
    aliases = "latency",
    description = "Keeps calls in flight, or makes them at a fixed rate.")
final class Calls extends SteadyScenario {

  private static final int OVERDUE_CALLS_MAX = 1 << 15;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  @Option(names = "--callers", description = "Number of callers.")
  int callerCount = 1;

  @Option(names = "--callees", description = "Number of callees.")
  int calleeCount = 1;

  @Option(names = "--procs", description = "Number of procedures. Each caller calls all in turn.")
  int procedures = 1;

  @Option(names = "--window", description = "Calls in flight per caller.")
  int window = 1;

  @Option(names = "--rate", description = "Total calls per second, instead of a window.")
  double rate;

  @Option(names = "--payload", description = "Bytes of payload in each call and result.")
  int payloadBytes = 16;

  @Option(
      names = "--result-payload",
      description = "Bytes of payload in each result, if it differs.")
  @Nullable Integer resultPayloadBytes;

  @Option(
      names = "--records",
      description = "Sends WAMP a list of six-field records, not a string.")
  boolean hasRecords;

  @Option(names = "--url2", description = "URL for the callees, if it differs.")
  @Nullable Endpoint calleeEndpoint;

  @Option(names = "--ser2", description = "Serializer of the callees, if it differs.")
  @Nullable Serializer calleeSerializer;

  private final List<Caller> callers = new ArrayList<>();
  private long pacedCalls;

  @Override
  void run(Driver driver, Result result) throws Exception {
    require(
        callerCount > 0 && calleeCount > 0 && procedures > 0 && window > 0,
        "--callers, --callees, --procs and --window must be positive");
    int resultBytes = Objects.requireNonNullElse(resultPayloadBytes, payloadBytes);
    require(rate >= 0 && payloadBytes >= 0, "--rate and --payload must not be negative");
    require(resultBytes >= 0, "--result-payload must not be negative");
    Workload workload = new Workload(procedures, 0, payloadBytes, hasRecords, "");
    Target forCallees =
        target(
            Objects.requireNonNullElse(calleeEndpoint, endpoint),
            Objects.requireNonNullElse(calleeSerializer, serializer),
            new Workload(procedures, 0, resultBytes, hasRecords, ""));
    List<Client> callees = driver.open(calleeCount, _ -> forCallees);
    driver.awaitAll("registrations", procedures, i -> callees.get(i % calleeCount).register(i));

    Target forCallers = target(endpoint, serializer, workload);
    for (Client client : driver.open(callerCount, _ -> forCallers)) {
      callers.add(new Caller(driver, client, callers.size() % procedures));
    }
    driver.run(() -> start(driver));
    measure(driver, result, 2);
  }

  @Override
  long inFlight() {
    return callers.stream().mapToLong(caller -> caller.inFlight).sum();
  }

  private void start(Driver driver) {
    for (Caller caller : callers) {
      caller.client.listen(caller);
      for (int i = 0; i < window; i++) {
        caller.refillWindow(System.nanoTime());
      }
    }
    if (rate > 0) {
      pace(driver, System.nanoTime());
    }
  }

  /** Makes all calls that are due. Each is timed from its due time, so no stall is hidden. */
  private void pace(Driver driver, long startNanos) {
    long now = System.nanoTime();
    while (!isStopping()) {
      long due = startNanos + (long) (pacedCalls * 1e9 / rate);
      if (due > now) {
        driver.schedule(due - System.nanoTime(), () -> pace(driver, startNanos));
        return;
      }
      Caller caller = callers.get((int) (pacedCalls++ % callerCount));
      if (caller.inFlight < OVERDUE_CALLS_MAX) {
        caller.call(due);
      } else {
        driver.countError("the server cannot keep up with the rate");
      }
    }
  }

  private final class Caller implements Client.Listener {
    private final Driver driver;
    private final Client client;

    /** A ring indexed by request id. It exceeds the window, because results can be reordered. */
    private final long[] startNanos =
        new long[rate > 0 ? OVERDUE_CALLS_MAX : Math.max(1024, Integer.highestOneBit(window) * 8)];

    private int nextProcedure;
    private int inFlight;

    Caller(Driver driver, Client client, int firstProcedure) {
      this.driver = driver;
      this.client = client;
      this.nextProcedure = firstProcedure;
    }

    void call(long dueNanos) {
      startNanos[slot(client.call(nextProcedure))] = dueNanos;
      nextProcedure = (nextProcedure + 1) % procedures;
      inFlight++;
    }

    void refillWindow(long now) {
      if (rate == 0 && !isStopping()) {
        call(now);
      }
    }

    @Override
    public void result(long request) {
      long now = System.nanoTime();
      inFlight--;
      completed(now - startNanos[slot(request)]);
      refillWindow(now);
    }

    @Override
    public void callFailed(String error) {
      inFlight--;
      driver.countError(error);
      driver.schedule(RETRY_NANOS, () -> refillWindow(System.nanoTime()));
    }

    private int slot(long request) {
      return (int) request & (startNanos.length - 1);
    }
  }
}
