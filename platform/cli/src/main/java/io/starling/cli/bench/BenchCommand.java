package io.starling.cli.bench;

import io.starling.cli.Names;
import io.starling.cli.Terminal;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling bench}: only has subcommands. */
@Command(
    name = "bench",
    description = "Measures the performance of any WAMP router.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      BenchCommand.Rpc.class,
      BenchCommand.Pubsub.class,
      BenchCommand.Latency.class,
      BenchCommand.Connect.class,
      MqttBenchCommand.class
    })
public final class BenchCommand {
  private static final int SESSIONS_MAX = 100_000;
  private static final int WINDOW_MAX = 65_536;
  private static final double RATE_MAX = 10_000_000;

  BenchCommand() {}

  /** Validates {@code --rate}. Returns 0 if it was not given. */
  private static double rate(BenchOptions options, @Nullable Double rate) {
    if (rate == null) {
      return 0;
    }
    if (!(rate >= 0.01 && rate <= RATE_MAX)) {
      throw options.wrong("--rate " + rate + ": expected 0.01 to 10000000");
    }
    return rate;
  }

  /** The caller and callee options. */
  static final class Calling {
    @Mixin private BenchTimes times = new BenchTimes();

    @Option(
        names = "--callers",
        paramLabel = "N",
        defaultValue = "1",
        description = "Number of caller sessions, 1 to 100000. Default: ${DEFAULT-VALUE}.")
    private int callers = 1;

    @Option(
        names = "--callees",
        paramLabel = "N",
        defaultValue = "1",
        description = "Number of callee sessions, 1 to 100000. Default: ${DEFAULT-VALUE}.")
    private int callees = 1;

    @Option(
        names = "--procedures",
        paramLabel = "N",
        description =
            "Number of procedures, 1 to 1000000. If there are fewer procedures than"
                + " callees, the callees share them round-robin. Default: one per callee.")
    private @Nullable Integer procedures;

    @Option(
        names = "--callee-serializer",
        paramLabel = "FORMAT",
        split = ",",
        completionCandidates = Names.Serializers.class,
        description =
            "The callees' serializer. With a comma-separated list, callees use the entries"
                + " in turn. Default: the value of --serializer.")
    private List<SerializerFormat> calleeSerializers = List.of();

    Calling() {}

    int run(Terminal terminal, String scenario, int window, double rate) {
      BenchOptions options = times.options();
      int registered = procedures == null ? callees : procedures;
      CallLoad.Settings settings =
          new CallLoad.Settings(
              scenario,
              times.prefix(),
              (int) options.check("--callers", callers, 1, SESSIONS_MAX),
              (int) options.check("--callees", callees, 1, SESSIONS_MAX),
              (int) options.check("--procedures", registered, 1, 1_000_000),
              (int) options.check("--window", window, 1, WINDOW_MAX),
              rate,
              times.payload(),
              options.serializers(),
              options.serializersOr(calleeSerializers),
              times.count());
      return options.run(
          terminal,
          times.timing(),
          settings.payloadBytes(),
          sessions -> new CallLoad(settings, sessions));
    }
  }

  /** {@code starling bench rpc}. */
  @Command(
      name = "rpc",
      description =
          "Measures call throughput. Each caller keeps a fixed number of calls in flight.")
  static final class Rpc implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
        names = "--window",
        paramLabel = "N",
        defaultValue = "64",
        description = "Calls in flight per caller, 1 to 65536. Default: ${DEFAULT-VALUE}.")
    private int window = 64;

    @Mixin private Calling calling = new Calling();

    Rpc(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      return calling.run(terminal, "rpc", window, 0);
    }
  }

  /** {@code starling bench latency}. */
  @Command(
      name = "latency",
      description = {
        "Measures call latency, either one call at a time or at a fixed rate.",
        "",
        "With --rate, each call is timed from when it was due, so delays caused by a slow router"
            + " or load generator are included.",
      })
  static final class Latency implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
        names = "--rate",
        paramLabel = "N",
        description =
            "Total calls per second, 0.01 to 10000000. By default, each caller makes its"
                + " next call as soon as the previous one returns.")
    private @Nullable Double rate;

    @Mixin private Calling calling = new Calling();

    Latency(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      return calling.run(terminal, "latency", 1, rate(calling.times.options(), rate));
    }
  }

  /** {@code starling bench pubsub}. */
  @Command(
      name = "pubsub",
      description =
          "Measures event throughput. Each publisher keeps a fixed number of publications"
              + " in flight. A publication is in flight until all of its subscribers have"
              + " received it.")
  static final class Pubsub implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin private BenchTimes times = new BenchTimes();

    @Option(
        names = "--publishers",
        paramLabel = "N",
        defaultValue = "1",
        description = "Number of publisher sessions, 1 to 100000. Default: ${DEFAULT-VALUE}.")
    private int publishers = 1;

    @Option(
        names = "--topics",
        paramLabel = "N",
        defaultValue = "1",
        description = "Number of topics, 1 to 100000. Default: ${DEFAULT-VALUE}.")
    private int topics = 1;

    @Option(
        names = "--subscribers",
        paramLabel = "N",
        defaultValue = "1",
        description =
            "Number of subscriber sessions per topic, 1 to 100000. Default:" + " ${DEFAULT-VALUE}.")
    private int subscribers = 1;

    @Option(
        names = "--subscriber-serializer",
        paramLabel = "FORMAT",
        split = ",",
        completionCandidates = Names.Serializers.class,
        description =
            "The subscribers' serializer. With a comma-separated list, subscribers use the"
                + " entries in turn. Default: the value of --serializer.")
    private List<SerializerFormat> subscriberSerializers = List.of();

    @Option(
        names = "--window",
        paramLabel = "N",
        defaultValue = "64",
        description =
            "Publications in flight per publisher, 1 to 65536. Default: ${DEFAULT-VALUE}.")
    private int window = 64;

    @Option(
        names = "--acknowledge",
        description = "Requests an acknowledgement for each publication.")
    private boolean acknowledge;

    Pubsub(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      BenchOptions options = times.options();
      EventLoad.Settings settings =
          new EventLoad.Settings(
              times.prefix(),
              (int) options.check("--publishers", publishers, 1, SESSIONS_MAX),
              (int) options.check("--topics", topics, 1, SESSIONS_MAX),
              (int) options.check("--subscribers", subscribers, 1, SESSIONS_MAX),
              (int) options.check("--window", window, 1, WINDOW_MAX),
              acknowledge,
              times.payload(),
              options.serializers(),
              options.serializersOr(subscriberSerializers),
              times.count());
      return options.run(
          terminal,
          times.timing(),
          settings.payloadBytes(),
          sessions -> new EventLoad(settings, sessions));
    }
  }

  /** {@code starling bench connect}. */
  @Command(
      name = "connect",
      description = "Opens many sessions, and measures how long each takes to join.")
  static final class Connect implements Callable<Integer> {
    private static final Duration NO_LIMIT = Duration.ofDays(7);

    private final Terminal terminal;

    @Mixin private BenchOptions options = new BenchOptions();

    @Option(
        names = "--sessions",
        paramLabel = "N",
        defaultValue = "1000",
        description = "Number of sessions, 1 to 1000000. Default: ${DEFAULT-VALUE}.")
    private int sessions = 1000;

    @Option(
        names = "--pending",
        paramLabel = "N",
        defaultValue = "64",
        description =
            "Number of sessions to open concurrently, 1 to 65536. Default:" + " ${DEFAULT-VALUE}.")
    private int pending = 64;

    @Option(
        names = "--rate",
        paramLabel = "N",
        description =
            "Sessions to open per second, 0.01 to 10000000. Default: as many as --pending"
                + " allows.")
    private @Nullable Double rate;

    @Option(
        names = "--hold",
        paramLabel = "DURATION",
        defaultValue = "off",
        description =
            "How long to keep the sessions open after the last one has joined. Default:" + " off.")
    private Duration hold = Duration.ZERO;

    @Option(
        names = "--warmup",
        paramLabel = "DURATION",
        defaultValue = "2s",
        description =
            "How long to open and close sessions before measuring, or 'off'. Default: 2s.")
    private Duration warmup = Duration.ofSeconds(2);

    Connect(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() {
      SessionLoad.Settings settings =
          new SessionLoad.Settings(
              (int) options.check("--sessions", sessions, 1, 1_000_000),
              (int) options.check("--pending", pending, 1, WINDOW_MAX),
              rate(options, rate),
              hold);
      return options.run(
          terminal,
          new Bench.Timing(warmup, NO_LIMIT, NO_LIMIT),
          0,
          opened -> new SessionLoad(settings, opened));
    }
  }
}
