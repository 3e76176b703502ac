package io.starling.router.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.testing.FullTier;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapSizeTest {

  private static final String TEXT = "x".repeat(10_000);

  @Test
  void findsValuesInTheFieldsOfRecordsAndLambdas() {
    RegisterOptions options = RegisterOptions.DEFAULT.withAttributes(Map.of("_a", List.of(TEXT)));
    Register message = new Register(1, options, Uri.of("a"));
    Supplier<Object> closure = () -> message;

    assertThat(HeapSize.of(closure)).isBetween(10_000L, 11_000L);
  }

  @Test
  void aLimitEndsTheMeasurementOfAWideValue() {
    List<Object> huge = Collections.nCopies(Integer.MAX_VALUE, TEXT);

    assertThat(HeapSize.exceeds(Collections.nCopies(Integer.MAX_VALUE, huge), 20_000)).isTrue();
    assertThat(HeapSize.exceeds(List.of(TEXT, TEXT), 20_000)).isTrue();
    assertThat(HeapSize.exceeds(List.of(TEXT), 20_000)).isFalse();
  }

  @Test
  void oneWideCharacterDoublesAString() {
    assertThat(HeapSize.of(TEXT + "é")).isBetween(10_000L, 10_100L);
    assertThat(HeapSize.of(TEXT + "€")).isBetween(20_000L, 20_100L);
  }

  @Test
  void aGraphCountsSharedPartsOnceAndCanHaveCycles() {
    List<Object> list = new ArrayList<>(Collections.nCopies(10, TEXT));
    list.add(List.of(list));

    assertThat(HeapSize.ofGraph(list, Long.MAX_VALUE)).isBetween(10_000L, 11_000L);
  }

  @Test
  void aLongChainIsMeasuredUpToTheLimit() {
    record Link(Object next) {}
    Object chain = true;
    for (int i = 0; i < 100_000; i++) {
      chain = new Link(chain);
    }

    assertThat(HeapSize.ofGraph(chain, Long.MAX_VALUE)).isEqualTo(1_600_000);
    assertThat(HeapSize.ofGraph(chain, 1_000)).isBetween(1_001L, 1_016L);
  }

  @Test
  void aValueWithCyclesIsMeasuredLikeAGraph() {
    List<Object> list = new ArrayList<>(List.of(TEXT));
    list.add(List.of(list, list));

    assertThat(HeapSize.of(list)).isBetween(10_000L, 11_000L);
  }

  @Test
  void aTypeThatHidesItsContentFailsTheTestThatMeasuresIt() {
    for (Object opaque :
        List.of(ByteBuffer.allocate(10_000), CompletableFuture.completedFuture(TEXT))) {
      assertThatThrownBy(() -> HeapSize.of(List.of(opaque)))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(opaque.getClass().getName());
    }
  }

  @Test
  void seesIntoTheClosedTypesOfDocuments() {
    assertThat(List.of(URI.create("/" + TEXT), Path.of(TEXT), new AtomicReference<>(TEXT)))
        .allMatch(value -> HeapSize.of(value) > 10_000);
  }

  @FullTier
  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseCompressedOops", "-XX:-UseCompressedOops"})
  void matchesTheHeapWithEitherSizeOfReferences(String references) throws IOException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                references,
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:-UseTLAB",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseCompactObjectHeaders",
                "-cp",
                System.getProperty("java.class.path"),
                Comparison.class.getName())
            .start();

    assertThat(jvm.onExit().join().exitValue()).as("percent of the real size").isBetween(85, 115);
  }

  /** Exits with the estimate for some parsed dicts, in percent of their real size. */
  static final class Comparison {
    public static void main(String[] args) {
      long before = liveHeap();
      List<Object> dicts = new ArrayList<>();
      for (int i = 0; i < 20_000; i++) {
        dicts.add(
            new LinkedHashMap<>(
                Map.of("a" + i, 1_000L + i, "b" + i, true, "c" + i, true, "d" + i, true)));
      }
      long real = liveHeap() - before;
      System.exit((int) (100 * HeapSize.of(dicts) / real));
    }

    private static long liveHeap() {
      System.gc();
      return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
  }
}
