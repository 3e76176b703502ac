package io.starling.contracts.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cli.testing.CommandRun;
import io.starling.client.mapping.Mapper;
import io.starling.documents.DocumentText;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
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
@FullTier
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
  void valuesKeepTheirUnionMemberAndTheirConditionalFields() throws Exception {
    assertThat(compile(generate("unions.yaml", "Unions.java"))).isEmpty();

    try (var loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      assertThat(read(loader, "Outcome", "{ok: false, why: late}"))
          .isEqualTo("OutcomeFailed[ok=false, why=late]");
      assertThat(read(loader, "Outcome", "{ok: true, pet: {kind: dog}}"))
          .contains("pet=PetDog[kind=dog");
      assertThat(read(loader, "Pet", "{bark: loud}")).isEqualTo("PetDog[kind=null, bark=loud]");
      assertThat(read(loader, "Version", "{v: 2}")).isEqualTo("VersionTwo[v=2]");
      assertThat(read(loader, "Payment", "{method: card, number: x, payer: {zip: 7}}"))
          .contains("number=x", "zip=7", "iban=null");
      assertThatThrownBy(() -> read(loader, "Pet", "{kind: fish}"))
          .hasMessageContaining("kind names no member of Pet");
    }
  }

  private static String read(ClassLoader loader, String type, String yaml)
      throws ClassNotFoundException {
    return Mapper.convert(
            List.of(), DocumentText.read(yaml), loader.loadClass("example.Unions$" + type))
        .toString();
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
