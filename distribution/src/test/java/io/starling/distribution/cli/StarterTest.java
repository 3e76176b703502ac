package io.starling.distribution.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.distribution.cli.Starter.Language;
import io.starling.distribution.cli.Starter.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end-to-end suite {@code examples} runs the projects. */
class StarterTest {
  @TempDir private Path home;
  @TempDir private Path project;

  @BeforeEach
  void install() throws IOException {
    Files.createSymbolicLink(
        home.resolve("starter"), Path.of("src/main/dist/starter").toAbsolutePath());
    Files.writeString(Files.createDirectory(home.resolve("clients")).resolve("a-7.tgz"), "client");
  }

  @Test
  void unrelatedFilesStay() throws IOException {
    Path own =
        Files.writeString(Files.createDirectory(project.resolve("web")).resolve("a"), "mine");

    new Starter(home, Language.TYPESCRIPT, Variant.PLAIN).writeTo(project);

    assertThat(own).hasContent("mine");
    assertThat(project.resolve(".gitignore")).exists();
    assertThat(project.resolve("vendor/a-7.tgz")).hasContent("client");
    assertThat(project.resolve("package.json")).content().contains("file:vendor/a-7.tgz");
  }

  @Test
  void onlyAPostgresProjectGetsTheMarkedLines(@TempDir Path plain) throws IOException {
    new Starter(home, Language.TYPESCRIPT, Variant.POSTGRES).writeTo(project);
    new Starter(home, Language.TYPESCRIPT, Variant.PLAIN).writeTo(plain);

    assertThat(project.resolve("package.json")).content().contains("\"pg\"").doesNotContain("//");
    assertThat(project.resolve("service/main.ts")).content().contains("INSERT INTO");
    assertThat(plain.resolve("dev/backend.ts")).content().doesNotContainIgnoringCase("postgres");
    assertThat(plain.resolve("schema.sql")).doesNotExist();
  }

  @Test
  void accountsIncludePostgres() throws IOException {
    new Starter(home, Language.TYPESCRIPT, Variant.ACCOUNTS).writeTo(project);

    assertThat(project.resolve("accounts/server.ts")).exists();
    assertThat(project.resolve("service/main.ts")).content().contains("INSERT INTO");
    assertThat(project.resolve("package.json")).content().contains("\"pg\"", "better-auth");
    assertThat(project.resolve("schema.sql")).content().containsOnlyOnce("  author text");
    assertNoFileMatches("@[A-Z_]+@");
  }

  @Test
  void otherProjectsHaveNothingOfAccounts() throws IOException {
    new Starter(home, Language.TYPESCRIPT, Variant.POSTGRES).writeTo(project.resolve("postgres"));
    new Starter(home, Language.TYPESCRIPT, Variant.PLAIN).writeTo(project.resolve("plain"));

    assertNoFileMatches("@[A-Z_]+@|(?i:accounts|better.auth|smtp)");
  }

  private void assertNoFileMatches(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(project)) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().doesNotContainPattern(pattern));
    }
  }

  @Test
  void aJavaProjectGetsItsOwnMavenRepository(@TempDir Path plain) throws IOException {
    String jar = "maven/io/starling/starling-client/7.1/starling-client-7.1.jar";
    Files.createDirectories(home.resolve("clients/" + jar).getParent());
    Files.writeString(home.resolve("clients/" + jar), "client");

    new Starter(home, Language.JAVA, Variant.POSTGRES).writeTo(project);
    new Starter(home, Language.JAVA, Variant.PLAIN).writeTo(plain);

    assertThat(project.resolve("vendor/" + jar)).hasContent("client");
    assertThat(project.resolve("service/pom.xml"))
        .content()
        .contains(">7.1<", "jdbc")
        .doesNotContain("@");
    assertThat(plain.resolve("service/pom.xml")).content().doesNotContain("jdbc", "@");
  }

  @Test
  void theManualQuotesTheJavaService() throws IOException {
    Path sources = home.resolve("starter/java/service/src/main/java/app");
    String page = Files.readString(Path.of("../docs/java-client.md"));

    for (String name : List.of("Application.java", "ClientLifecycle.java", "Liveness.java")) {
      String source = Files.readString(sources.resolve(name));
      assertThat(page).contains(source.substring(source.indexOf("\n@")));
    }
  }

  @Test
  void aConflictWritesNothing() throws IOException {
    Path own = Files.writeString(project.resolve("package.json"), "mine");
    Files.createFile(project.resolve("web"));
    Files.createSymbolicLink(project.resolve("realm.yaml"), project.resolve("missing"));
    Starter starter = new Starter(home, Language.TYPESCRIPT, Variant.PLAIN);

    assertThatThrownBy(() -> starter.writeTo(project))
        .hasMessageContainingAll("package.json", "/web", "realm.yaml");
    assertThat(own).hasContent("mine");
    assertThat(project.toFile().list()).hasSize(3);
  }

  @Test
  void theImageCopiesItsProgramIntoTheProject() throws IOException {
    for (String name :
        List.of("node.options", "bin/starling", "legal/a", "lib/a.jar", "lib/a.aot", "runtime/a")) {
      Files.createDirectories(home.resolve(name).getParent());
      assertThat(Files.createFile(home.resolve(name)).toFile().setExecutable(true)).isTrue();
    }

    new Starter(home, Language.TYPESCRIPT, Variant.PLAIN).writeTo(project);

    assertThat(project.resolve(".env")).content().contains("STARLING_HOME=\".program\"");
    assertThat(project.resolve(".program/bin/starling")).isExecutable();
    assertThat(project.resolve(".program/lib").toFile().list()).containsExactly("a.jar");
  }

  @Test
  void aMissingClientIsNamed() {
    assertThatThrownBy(() -> new Starter(home, Language.PYTHON, Variant.PLAIN))
        .hasMessageContaining("clients/*.whl");
  }
}
