package io.starling.contracts.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.Commands;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the output of {@code starling generate java}. */
class GenerateCommandTest {

  private static final Path CONTRACTS = Path.of("src/test/resources");
  private static final String CALLER =
      """
      package example;

      class Caller {
        Shop.Order place(io.starling.client.WampClient client) {
          var items = java.util.List.of(new Shop.Item("tea", 1));
          return Shop.ordersPlace().call(client, new Shop.OrdersPlaceArguments(%s, items)).join();
        }
      }
      """;

  @TempDir private Path folder;

  @Test
  void aCallerCompilesOnlyWithArgumentsOfTheRightType() throws IOException {
    assertThat(compile(generate("shop.yaml", "Shop.java"), callerWith("\"ada\""))).isEmpty();
    assertThat(compile(callerWith("7")))
        .extracting(Diagnostic::getCode)
        .containsExactly("compiler.err.prob.found.req");
  }

  @Test
  void keywordsAndCommentEndsInAContractCompile() throws IOException {
    assertThat(compile(generate("hostile.yaml", "Hostile.java"))).isEmpty();
  }

  @Test
  void aFileThatWasNotGeneratedIsKept() throws IOException {
    Path file = Files.writeString(folder.resolve("Shop.java"), "class Shop {}");

    CommandRun run = run("shop.yaml", file);

    assertThat(run.code()).isNotZero();
    assertThat(run.err()).contains("is not a generated file");
    assertThat(file).hasContent("class Shop {}");
  }

  private Path generate(String contract, String name) {
    Path file = folder.resolve(name);
    CommandRun run = run(contract, file);
    assertThat(run.code()).as(run.err()).isZero();
    return file;
  }

  private static CommandRun run(String contract, Path output) {
    String source = CONTRACTS.resolve(contract).toString();
    return Commands.run(
        "generate", "java", source, "--package", "example", "--output", output.toString());
  }

  private Path callerWith(String customer) throws IOException {
    return Files.writeString(folder.resolve("Caller.java"), CALLER.formatted(customer));
  }

  /** Returns the errors and the warnings. */
  private List<Diagnostic<? extends JavaFileObject>> compile(Path... sources) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    String classPath = folder + File.pathSeparator + System.getProperty("java.class.path");
    List<String> options =
        List.of("-Xlint:all,-path", "-proc:none", "-cp", classPath, "-d", folder.toString());
    try (StandardJavaFileManager files =
        javac.getStandardFileManager(found, null, StandardCharsets.UTF_8)) {
      javac.getTask(null, files, found, options, null, files.getJavaFileObjects(sources)).call();
    }
    return found.getDiagnostics().stream()
        .filter(diagnostic -> diagnostic.getKind() != Diagnostic.Kind.NOTE)
        .toList();
  }
}
