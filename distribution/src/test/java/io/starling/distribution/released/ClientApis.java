package io.starling.distribution.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lists the APIs of the TypeScript and Python clients, each with its own language's tools. */
final class ClientApis {
  private static final Path ROOT = Path.of("..").toAbsolutePath();

  private ClientApis() {}

  static Promises typeScript() throws IOException, InterruptedException {
    installed("dev/site/node_modules/typescript");
    Path node24 =
        ROOT.resolve("dev/e2e/target/node24/bin/node"); // Only where the system's is older.
    String node = Files.exists(node24) ? node24.toString() : "node";
    return printedBy(new ProcessBuilder(node, "dev/site/src/client-api.ts", "clients/typescript"));
  }

  static Promises python() throws IOException, InterruptedException {
    String python = installed("dev/e2e/target/python-client/bin/python");
    ProcessBuilder lister = new ProcessBuilder(python, "-B", "dev/release/python_api.py");
    lister.environment().put("PYTHONPATH", "clients/python/src");
    return printedBy(lister);
  }

  private static String installed(String tool) {
    Path path = ROOT.resolve(tool);
    assumeTrue(Files.exists(path), "dev/e2e/setup.sh installs " + tool);
    return path.toString();
  }

  private static Promises printedBy(ProcessBuilder lister)
      throws IOException, InterruptedException {
    Process process = lister.directory(ROOT.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return Promises.parse(output);
  }
}
