package io.starling.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@link WireFuzz} with the inputs of the corpus, cut short and with octets changed. */
class WireFuzzTest {

  @Test
  @FullTier
  void lane() throws IOException {
    check("lane", WireFuzz::lane);
  }

  @Test
  void control() throws IOException {
    check("control", WireFuzz::control);
  }

  private static void check(String target, Consumer<byte[]> fuzz) throws IOException {
    List<byte[]> inputs = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz", target))) {
      for (Path file : files.sorted().toList()) {
        inputs.add(Files.readAllBytes(file));
      }
    }
    assertThat(inputs).hasSizeGreaterThan(15);
    for (byte[] input : inputs) {
      for (int length = input.length; length >= 0; length--) {
        fuzz.accept(Arrays.copyOf(input, length));
      }
    }
    Seeds.check(
        random -> {
          for (int i = 0; i < 20_000; i++) {
            byte[] input = inputs.get(random.nextInt(inputs.size())).clone();
            for (int change = 1 + random.nextInt(4); change > 0 && input.length > 0; change--) {
              input[random.nextInt(input.length)] = (byte) random.nextInt(256);
            }
            fuzz.accept(input);
          }
        });
  }
}
