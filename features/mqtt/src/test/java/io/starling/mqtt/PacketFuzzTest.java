package io.starling.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link PacketFuzz} with each input of the corpus: whole, truncated and mutated. */
class PacketFuzzTest {

  static List<Path> corpus() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz/mqtt"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("corpus")
  void inputIsDecodedOrRefused(Path file) throws IOException {
    byte[] input = Files.readAllBytes(file);
    assertThat(PacketFuzz.decodeAll(input)).isPositive();

    for (int length = 0; length < input.length; length++) {
      PacketFuzz.fuzzerTestOneInput(Arrays.copyOf(input, length));
    }
    SplittableRandom random = new SplittableRandom(Long.getLong("seed", 1));
    for (int round = 0; round < 1_000; round++) {
      byte[] mutated = input.clone();
      for (int changes = random.nextInt(3); changes >= 0; changes--) {
        mutated[random.nextInt(mutated.length)] = (byte) random.nextInt(256);
      }
      PacketFuzz.fuzzerTestOneInput(mutated);
    }
  }
}
