package io.starling.router.port;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CapabilityTest {

  /** The page is not generated, so that a changed number of a released capability fails here. */
  @Test
  void eachVersionAddsTheCapabilitiesThatTheProtocolStates() throws IOException {
    assertThat(Files.readAllLines(Path.of("../docs/internals/cluster-protocol.md")))
        .filteredOn(line -> line.startsWith("| version "))
        .containsExactlyElementsOf(
            IntStream.rangeClosed(2, Capability.CURRENT_PROTOCOL)
                .mapToObj(CapabilityTest::row)
                .toList());
  }

  private static String row(int version) {
    return Stream.of(Capability.values())
        .filter(capability -> capability.isIn(version) && !capability.isIn(version - 1))
        .map(capability -> "`" + capability + "`")
        .collect(joining(", ", "| version " + version + " | ", " |"));
  }
}
