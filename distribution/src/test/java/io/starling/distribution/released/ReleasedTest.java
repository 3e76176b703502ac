package io.starling.distribution.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.CommandListing;
import io.starling.client.WampClient;
import io.starling.distribution.config.KeyListing;
import io.starling.distribution.node.NodeListing;
import io.starling.testing.FullTier;
import io.starling.testkit.EmbeddedRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps what was released: what the files in the folder {@code released} of the test resources name
 * is still there. New things may come. At a release, {@code ./mvnw -pl distribution -am test
 * -Dtest=ReleasedTest -Dreleased=write} regenerates the files.
 */
@FullTier
class ReleasedTest {
  private static final Path FOLDER = Path.of("src/test/resources/released");

  @TempDir private static Path data;
  private static NodeListing node;

  @BeforeAll
  static void startNode() {
    node = new NodeListing(data);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void javaClient() throws IOException {
    check("client", JavaApi.of(WampClient.class));
  }

  @Test
  void typeScriptClient() throws IOException, InterruptedException {
    check("typescript", ClientApis.typeScript());
  }

  @Test
  void pythonClient() throws IOException, InterruptedException {
    check("python", ClientApis.python());
  }

  @Test
  void testkit() throws IOException {
    check("testkit", JavaApi.of(EmbeddedRouter.class));
  }

  @Test
  void theListsGainNoInternalTypes() throws IOException {
    assertThat(released("client").names()).isNotEmpty().noneMatch(ReleasedTest::isInternal);
    assertThat(released("testkit").names())
        .filteredOn(ReleasedTest::isInternal)
        .as("a listed type can never change, so list no more types of the router")
        .hasSize(184);
  }

  @Test
  void configuration() throws IOException {
    check("configuration", KeyListing.promises());
  }

  @Test
  void commands() throws IOException {
    check("commands", CommandListing.promises());
  }

  @Test
  void procedures() throws IOException {
    check("procedures", node.procedures(released("procedures").names()));
  }

  @Test
  void adminPaths() throws IOException {
    check("admin-paths", node.paths());
  }

  @Test
  void metrics() throws IOException {
    check("metrics", node.metrics());
  }

  @Test
  void loggers() throws IOException {
    check("loggers", LoggerNames.promises());
  }

  private static void check(String name, Promises now) throws IOException {
    if ("write".equals(System.getProperty("released"))) {
      Set<String> listed = released(name).names();
      now.removeIf(type -> isInternal(type) && !listed.contains(type));
      Files.writeString(file(name), now.text());
    }
    assertThat(released(name).brokenBy(now)).as("promised by " + file(name)).isEmpty();
  }

  private static boolean isInternal(String name) {
    return name.matches("io\\.starling\\.(?!(client|testkit|wamp)\\.).*");
  }

  private static Promises released(String name) throws IOException {
    return Promises.parse(Files.exists(file(name)) ? Files.readString(file(name)) : "");
  }

  private static Path file(String name) {
    return FOLDER.resolve(name + ".txt");
  }
}
