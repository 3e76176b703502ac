package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminProcedure;
import io.starling.node.cluster.NodeReports;
import io.starling.node.host.Logging;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.Map;

/** The procedure that returns one node's runtime, log and threads, for {@code starling report}. */
final class Diagnostics {

  private static final String REPORT = "node.diagnostics";
  private static final int THREADS_CHARS_MAX = 512 << 10;
  private static final List<String> PROPERTIES =
      List.of("java.vm.name", "java.runtime.version", "os.name", "os.version", "os.arch");

  private final NodeReports reports;

  Diagnostics(NodeReports reports, String version) {
    this.reports = reports;
    reports.addAddressed(
        REPORT,
        _ ->
            Map.of(
                "versions",
                versions(version),
                "log",
                Logging.recent().text(),
                "threads",
                threads()));
  }

  AdminProcedure declaration() {
    return ofMaster(
            "cluster.diagnostics",
            call -> reports.askNode(call.text(0), REPORT, Map.of()),
            text("name"))
        .returns("{versions: string, log: string, threads: string}")
        .at("GET /cluster/members/{name}/diagnostics");
  }

  /** Omits the JVM's options, which can contain passwords. */
  private static String versions(String version) {
    StringBuilder text = new StringBuilder("starling: " + version + "\n");
    PROPERTIES.forEach(key -> text.append(key + ": " + System.getProperty(key) + "\n"));
    return text + "processors: " + Runtime.getRuntime().availableProcessors() + "\n";
  }

  private static String threads() {
    StringBuilder text = new StringBuilder();
    for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
      if (text.length() > THREADS_CHARS_MAX) {
        return text + "(further threads omitted)\n";
      }
      text.append(thread.getThreadName()).append(": ").append(thread.getThreadState());
      if (thread.getLockOwnerName() != null) {
        text.append(" on " + thread.getLockName() + " held by " + thread.getLockOwnerName());
      }
      for (StackTraceElement frame : thread.getStackTrace()) {
        text.append("\n\tat ").append(frame);
      }
      text.append("\n\n");
    }
    return text.toString();
  }
}
