package io.starling.bench.load;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A kind of load, and the options that all kinds share. */
@Command(showDefaultValues = true)
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
abstract class Scenario implements Callable<Integer> {

  @Spec CommandSpec command;

  @Option(names = "--url", required = true, description = Endpoint.SYNTAX)
  Endpoint endpoint;

  @Option(names = "--ser", description = "WAMP serializer: json, msgpack or cbor.")
  Serializer serializer = Serializer.JSON;

  @Mixin SessionOptions sessionOptions;

  @Option(names = "--pid", split = ",", description = "Server processes to measure.")
  List<Long> serverPids = new ArrayList<>();

  @Option(
      names = "--without-jit",
      description =
          "Reports a JVM's compiler threads apart, and warms up until they are quiet."
              + " Needs -XX:-UseDynamicNumberOfCompilerThreads.")
  boolean withoutJit;

  @Option(names = "--sources", description = "Number of loopback addresses to connect from.")
  int sources = 1;

  @Option(names = "--setup-timeout", description = "Seconds to wait for the server.")
  int timeoutSeconds = 30;

  @Option(names = "--label", description = "Label of the result.")
  String label = "";

  @Option(names = "--out", description = "File to which the result is appended.")
  @Nullable Path resultFile;

  /** Applies the load and adds its figures to the result. Runs on the main thread. */
  abstract void run(Driver driver, Result result) throws Exception;

  @Override
  public final Integer call() throws Exception {
    require(sources >= 1 && sources <= 250, "--sources must be 1 to 250");
    Result result = new Result();
    result.put("scenario", command.name());
    result.put("label", label);
    try (Driver driver = new Driver(sources, Duration.ofSeconds(timeoutSeconds))) {
      run(driver, result);
      driver.reportProblems(result);
      if (sessionOptions.resumable) {
        driver
            .leaveAll(); // Otherwise the sessions would outlast the run, and disturb the next one.
      }
    }
    String line = result.toJson();
    command.commandLine().getOut().println(line);
    if (resultFile != null) {
      Files.writeString(
          resultFile, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
    return 0;
  }

  final Target target(Endpoint server, Serializer format, Workload workload) {
    return Target.of(server, format, workload, sessionOptions);
  }

  final Usage usage() {
    return Usage.now(serverPids, withoutJit);
  }

  /** Refuses the command line unless a condition is true. */
  final void require(boolean condition, String message) {
    if (!condition) {
      throw new CommandLine.ParameterException(command.commandLine(), message);
    }
  }

  static void sleep(double seconds) throws InterruptedException {
    Thread.sleep(Math.round(seconds * 1000));
  }
}
