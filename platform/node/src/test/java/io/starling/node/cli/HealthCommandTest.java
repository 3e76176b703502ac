package io.starling.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.node.host.ReadyFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthCommandTest {
  @Test
  void aNodeThatWaitsForReplicasPassesOnlyTheServingCheck(@TempDir Path folder) throws IOException {
    HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(
              exchange.getRequestURI().getPath().equals("/serving") ? 200 : 503, -1);
          exchange.close();
        });
    node.start();
    Path file = folder.resolve("ready.json");
    List<String> admin = List.of("127.0.0.1:" + node.getAddress().getPort());
    try (ReadyFile _ = ReadyFile.write(file, 1, Map.of("admin-http", admin))) {
      String option = "--ready-file=" + file;

      assertThat(CommandRun.of(InstalledCommands.SET, "health", option).code())
          .isEqualTo(ExitCode.FAILED);
      assertThat(CommandRun.of(InstalledCommands.SET, "health", option, "--serving").code())
          .isEqualTo(ExitCode.DONE);
    } finally {
      node.stop(0);
    }
  }
}
