package io.starling.cli.bench;

import io.starling.cli.ClientOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.Replies;
import io.starling.cli.Terminal;
import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.WampException;
import io.starling.documents.json.Json;
import io.starling.wamp.message.SerializerFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of all benchmarks: router, measurement and output. */
final class BenchOptions {
  private static final int LOOPS_MAX = 64;
  private static final int SECONDS_TO_PRINT = 10;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--json",
      description = "Prints only the result on standard output, as one JSON object.")
  private boolean json;

  @Option(
      names = "--progress",
      negatable = true,
      description =
          "Prints a progress line on standard error every second. This is the default in"
              + " a terminal.")
  private @Nullable Boolean progress;

  @Option(
      names = "--pid",
      description =
          "The process id of a local router. With it, the result includes the router's"
              + " CPU time per message.")
  private @Nullable Long pid;

  @Option(
      names = "--loops",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Number of event loops in the load generator, 1 to 64. Each loop uses a core"
              + " that the router may need. Default: ${DEFAULT-VALUE}.")
  private int loops = 1;

  @Mixin private ClientOptions client = new ClientOptions();

  BenchOptions() {}

  /** Returns the senders' serializers; empty if the router chooses. */
  List<SerializerFormat> serializers() {
    SerializerFormat format = client.serializer();
    return format == null ? List.of() : List.of(format);
  }

  /** Returns the receivers' serializers, which default to the senders'. */
  List<SerializerFormat> serializersOr(List<SerializerFormat> others) {
    return others.isEmpty() ? serializers() : others;
  }

  /**
   * Validates a number.
   *
   * @throws ParameterException if it is out of range
   */
  long check(String option, long value, long min, long max) {
    if (value < min || value > max) {
      throw wrong(String.format(Locale.ROOT, "%s %d: expected %d to %d", option, value, min, max));
    }
    return value;
  }

  /** Returns a usage error. */
  ParameterException wrong(String text) {
    return new ParameterException(spec.commandLine(), text);
  }

  /**
   * Runs a load until it finishes or the process is interrupted, and prints the result.
   *
   * @param payloadBytes the maximum payload size
   * @return the exit code
   */
  int run(
      Terminal terminal, Bench.Timing timing, int payloadBytes, Function<Sessions, Load> makeLoad) {
    check("--loops", loops, 1, LOOPS_MAX);
    ProcessCpu router = router();
    ClientConfig.Builder _ = client.builder();
    client.findRouter();
    AtomicInteger made = new AtomicInteger();
    Sessions sessions =
        new Sessions(
            () -> client.builder(made.getAndIncrement() & Integer.MAX_VALUE), loops, payloadBytes);
    Bench bench =
        new Bench(makeLoad.apply(sessions), timing, router, report -> tell(terminal, report));
    CountDownLatch printed = new CountDownLatch(1);
    Thread hook = new Thread(() -> stop(bench, printed), "starling-bench-stop");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      BenchResult result = bench.run();
      print(terminal, result);
      return result.isClean() ? ExitCode.DONE : ExitCode.FAILED;
    } catch (WampException | ConnectionException e) {
      throw Replies.failure(e);
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    } finally {
      printed.countDown();
      removeHook(hook);
    }
  }

  private @Nullable ProcessCpu router() {
    if (pid == null) {
      return null;
    }
    return ProcessCpu.of(pid)
        .orElseThrow(
            () ->
                wrong(
                    "--pid "
                        + pid
                        + ": there is no such process on this machine, or /proc/"
                        + pid
                        + "/stat cannot be read"));
  }

  /** On Ctrl-C or SIGTERM, waits until the result is printed and the sessions are closed. */
  private static void stop(Bench bench, CountDownLatch printed) {
    bench.stop();
    try {
      boolean _ = printed.await(SECONDS_TO_PRINT, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void removeHook(Thread hook) {
    try {
      boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The process is ending, and the hook is what ended this run.
    }
  }

  private void print(Terminal terminal, BenchResult result) {
    if (json) {
      terminal.print(Json.write(result.json()));
    } else {
      result.table(client.target(), loops).forEach(terminal::print);
    }
  }

  private void tell(Terminal terminal, Bench.Progress report) {
    if (progress == null ? !terminal.isWatched() : !progress) {
      return;
    }
    Histogram latencies = report.latencies();
    terminal.complain(
        String.format(
            Locale.ROOT,
            "%-8s %3d s %,12.0f/s   p50 %,8.0f us   p99 %,8.0f us   lost %d   errors %d",
            report.phase(),
            report.second(),
            report.perSecond(),
            latencies.getValueAtPercentile(50) / 1e3,
            latencies.getValueAtPercentile(99) / 1e3,
            report.lost(),
            report.failed()));
  }
}
