package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.Quantity.Kind.DESCRIPTORS;
import static io.starling.distribution.endurance.Quantity.Kind.RESIDENT_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.endurance.NodeLayout.Listener;
import io.starling.distribution.endurance.Readings.Reading;
import io.starling.distribution.load.ClassHistogram;
import io.starling.node.testing.HttpGet;
import io.starling.testing.FreePorts;
import io.starling.testing.LongTier;
import io.starling.testing.PackagedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Endurance} on packaged nodes, and also measures their processes. */
@LongTier
@Tag("endurance")
@EnabledOnOs(OS.LINUX)
class EnduranceIT {

  /**
   * The heap is resident from the start, so that only native memory can grow. The JVM compiles code
   * and method handles during the warm-up, instead of throughout the run. Netty keeps no spare
   * buffers, among which a leaked one could hide.
   */
  private static final String JVM_OPTIONS =
      String.join(
          " ",
          "-Xms192m -Xmx192m -XX:+AlwaysPreTouch",
          "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.02",
          "-XX:ReservedCodeCacheSize=240m",
          "-Djava.lang.invoke.MethodHandle.CUSTOMIZE_THRESHOLD=-1",
          "-Dio.netty.recycler.maxCapacityPerThread=0",
          "-Dio.netty.allocator.smallCacheSize=0 -Dio.netty.allocator.normalCacheSize=0");

  @Test
  @Timeout(value = 30, unit = TimeUnit.DAYS)
  void nothingGrowsWithAge(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    List<NodeLayout> layouts = NodeLayout.cluster(folder, FreePorts::next);
    try (PackagedNodes nodes = new PackagedNodes(layouts);
        Socket partner = new Socket()) {
      // A socket that is bound and does not listen refuses all connections.
      partner.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      nodes.start();

      new Endurance("packaged", layouts, nodes).run(partner.getLocalPort());
    }
  }

  private static final class PackagedNodes implements Endurance.RunningNodes, AutoCloseable {
    private final List<NodeLayout> layouts;
    private final List<Process> processes = new ArrayList<>();

    PackagedNodes(List<NodeLayout> layouts) {
      this.layouts = layouts;
    }

    void start() throws IOException {
      Path launcher = Path.of(System.getProperty("starling.tree"), "bin", "starling");
      for (NodeLayout layout : layouts) {
        Path file = layout.configure(layouts.getFirst());
        ProcessBuilder command =
            new ProcessBuilder(launcher.toString(), "start", "--config", file.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(file.resolveSibling(layout.name() + ".log").toFile());
        command.environment().keySet().removeIf(name -> name.startsWith("STARLING"));
        command.environment().put("STARLING_JAVA_OPTS", JVM_OPTIONS);
        PackagedNode node = PackagedNode.start(command);
        processes.add(node.process());
        node.awaitListeners();
      }
    }

    @Override
    public String metrics(int node) throws IOException {
      int port = layouts.get(node).port(Listener.ADMIN);
      return HttpGet.of("http://127.0.0.1:" + port + "/metrics").body();
    }

    @Override
    public void inspect(Reading reading) throws Exception {
      for (int node = 0; node < processes.size(); node++) {
        String name = layouts.get(node).name();
        String pid = String.valueOf(processes.get(node).pid());
        Probe.addHeap(ClassHistogram.parse(diagnose(pid, "GC.class_histogram")), reading);
        diagnose(pid, "System.trim_native_heap"); // The node itself trims only every five minutes.
        String status = Files.readString(Path.of("/proc", pid, "status"));
        reading.add(RESIDENT_BYTES.of(name), number(status, "RssAnon") << 10);
        reading.add(THREADS.of(name), number(status, "Threads"));
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", pid, "fd"))) {
          reading.add(DESCRIPTORS.of(name), descriptors.count());
        }
      }
    }

    private static String diagnose(String pid, String command) throws Exception {
      Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
      Process process =
          new ProcessBuilder(jcmd.toString(), pid, command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
      return output;
    }

    private static long number(String status, String field) {
      return Long.parseLong(
          Pattern.compile(field + ":\\s+(\\d+)")
              .matcher(status)
              .results()
              .findFirst()
              .orElseThrow()
              .group(1));
    }

    @Override
    public void close() {
      processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }
}
