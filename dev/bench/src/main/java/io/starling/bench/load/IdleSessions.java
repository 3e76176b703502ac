package io.starling.bench.load;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** One operation is a session that connects and joins. */
@Command(name = "connect", description = "Opens sessions as fast as possible, and holds them.")
final class IdleSessions extends Scenario {

  @Option(names = "--sessions", description = "Number of sessions.")
  int sessions = 10_000;

  @Option(names = "--pending", description = "Maximum number of concurrent handshakes.")
  int pending = 128;

  @Option(names = "--after", description = "Shell command to run when all sessions are open.")
  @Nullable String shellCommand;

  @Option(names = "--hold", description = "Seconds to hold the sessions.")
  double holdSeconds = 3;

  @Override
  void run(Driver driver, Result result) throws Exception {
    require(sessions > 0 && pending > 0, "--sessions and --pending must be positive");
    Target target = target(endpoint, serializer, new Workload(0, 0));
    double slabBefore = slabKibibytes();
    Usage before = usage();
    List<Client> clients = driver.open(sessions, pending, _ -> target);
    Usage used = usage().since(before);
    used.report(result, sessions);
    if (!serverPids.isEmpty()) {
      result.put("cpu_us_per_session", used.serverMicrosPer(sessions));
    }
    result.put("slab_kb_per_pair", (slabKibibytes() - slabBefore) / sessions);
    if (shellCommand != null) {
      runInShell(shellCommand);
    }
    sleep(holdSeconds);
    result.put("still_open", clients.stream().filter(client -> client.channel.isActive()).count());
  }

  private static void runInShell(String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script);
    int status =
        shell.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT).start().waitFor();
    if (status != 0) {
      throw new IOException("the --after command exited with " + status);
    }
  }

  /** Returns the size of all kernel objects on this machine, which include the sockets. */
  private static long slabKibibytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/meminfo")).stream()
        .filter(line -> line.startsWith("Slab:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
