package io.starling.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The Java of {@code docs/java-client.md}, as people copy it. */
@FullTier
class JavaClientPageTest {

  private static final Path PAGE = Path.of("../../docs/java-client.md");
  private static final Pattern JAVA =
      Pattern.compile("^```java\n(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);

  /** What a part of a program stands in. */
  private static final String AROUND =
      """
      import io.starling.client.*;
      import io.starling.client.auth.*;
      import io.starling.wamp.message.InvocationPolicy;
      import io.starling.wamp.uri.MatchPolicy;
      import java.nio.file.Path;
      import java.util.*;

      class Part {
        static final String secret = "secret";

        static void part() {
          %s
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void theProgramPrintsWhatThePageSays() throws Exception {
    assertThat(run("Shop")).isEqualTo("price: 12\nsold: book\n");
    assertThat(Files.readString(PAGE)).contains("It prints `price: 12` and `sold: book`");
  }

  @Test
  @LongTier
  void theTypedProgramPrintsWhatThePageSays() throws Exception {
    String printed = run("TypedShop");

    assertThat(Files.readString(PAGE)).contains("It prints:\n\n" + printed.indent(4) + "\n|");
  }

  private String run(String name) throws Exception {
    String program = snippet("public class " + name + " ");
    try (EmbeddedRouter router = EmbeddedRouter.start("realm1")) {
      compile(name, program.replace("ws://127.0.0.1:18080/ws", router.url().toString()));
      Process shop =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  directory + File.pathSeparator + libraries(),
                  name)
              .redirectError(directory.resolve("errors").toFile())
              .start();
      String printed = new String(shop.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(shop.waitFor()).as(Files.readString(directory.resolve("errors"))).isZero();
      return printed;
    }
  }

  @Test
  void theTestPasses() throws Exception {
    compile("ShopTest", snippet("class ShopTest "));
    URL[] classes = {directory.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectClass(loader.loadClass("ShopTest")))
                  .build(),
              listener);

      assertThat(listener.getSummary().getFailures()).isEmpty();
      assertThat(listener.getSummary().getTestsSucceededCount()).isOne();
    }
  }

  @Test
  void thePartsOfProgramsCompile() throws Exception {
    List<String> parts = snippets().stream().filter(java -> !java.contains("class ")).toList();

    assertThat(parts).hasSize(4);
    for (String part : parts) {
      compile("Part", AROUND.formatted(part));
    }
  }

  @Test
  void everyRequestBuilderIsShown() throws IOException {
    String shown = snippet("RegisterRequest.of(");

    try (Stream<Path> sources = Files.list(Path.of("../java/src/main/java/io/starling/client"))) {
      assertThat(sources.map(file -> file.getFileName().toString().replace(".java", "")))
          .filteredOn(name -> name.endsWith("Request"))
          .isNotEmpty()
          .allSatisfy(name -> assertThat(shown).contains(name + "."));
    }
  }

  private static String snippet(String with) throws IOException {
    return snippets().stream().filter(java -> java.contains(with)).findAny().orElseThrow();
  }

  private static List<String> snippets() throws IOException {
    return JAVA.matcher(Files.readString(PAGE)).results().map(found -> found.group(1)).toList();
  }

  private static String libraries() {
    String modules = System.getProperty("jdk.module.path", "");
    return System.getProperty("java.class.path") + File.pathSeparator + modules;
  }

  private void compile(String name, String program) throws IOException {
    Path source = Files.writeString(directory.resolve(name + ".java"), program);
    StringWriter said = new StringWriter();
    PrintWriter log = new PrintWriter(said, true);
    int status =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                log,
                log,
                "-proc:none",
                "-d",
                directory.toString(),
                "-cp",
                libraries(),
                source.toString());
    assertThat(status).as(said.toString()).isZero();
  }
}
