package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks all declared procedures, routes and commands against {@code docs/conventions.md}. */
@FullTier
class ConventionsTest {

  private static TestNode node;
  private static List<AdminProcedure> procedures;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node = TestNode.start(folder, "realms: [{uri: idle}]");
    procedures = NodeInternals.procedures(node.node()).all();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void everyInputOfAProcedureHasItsOwnName() {
    for (AdminProcedure procedure : procedures) {
      assertThat(Stream.concat(procedure.arguments().stream(), procedure.keywords().stream()))
          .extracting(Argument::name)
          .as(procedure.name())
          .doesNotHaveDuplicates();
    }
  }
}
