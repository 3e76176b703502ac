package io.starling.contract.amplification;

import static io.starling.contract.amplification.Shape.Dimension.DEPTH;
import static io.starling.contract.amplification.Shape.Dimension.NAME;
import static io.starling.contract.amplification.Shape.Dimension.REPETITION;
import static io.starling.contract.amplification.Shape.Dimension.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.starling.documents.json.Json;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.testing.FullTier;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Puts a large value in the place of every part of every example document. The random search in
 * {@link AmplificationIT} reaches a given part only rarely.
 */
@FullTier
class DocumentCostTest {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** A reader that copies the value at each of its 400 levels needs over 1,000 bytes. */
  private static final int BYTES_PER_CHARACTER = 500;

  private static final List<Shape> SHAPES =
      List.of(
          Shape.of(1, DEPTH, SIZE), Shape.of(1, DEPTH, REPETITION), Shape.of(1, NAME, REPETITION));

  @TestFactory
  Stream<DynamicTest> readingAllocatesInProportionToTheText() {
    return Documents.kinds().map(kind -> DynamicTest.dynamicTest(kind.name(), () -> check(kind)));
  }

  private static void check(DocumentKind<?> kind) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (String example : kind.examples()) {
      ParsedDocuments.offline(kind, example); // Loads classes.
      for (Shape shape : SHAPES) {
        Object large = new Json.Written(Json.write(shape.times(10).value()));
        Documents.replaceEachPart(
            kind.read(example),
            "",
            UnaryOperator.identity(),
            (pointer, with) ->
                texts.computeIfAbsent(pointer + " " + shape, _ -> Json.write(with.apply(large))));
      }
    }
    List<String> costly = new ArrayList<>();
    texts.forEach(
        (name, text) -> {
          long bytes = allocated(kind, text);
          if (bytes > (long) BYTES_PER_CHARACTER * text.length()) {
            costly.add(name + ": " + bytes / text.length());
          }
        });
    assertThat(texts).isNotEmpty();
    assertThat(costly).as("allocated bytes per character").isEmpty();
  }

  private static long allocated(DocumentKind<?> kind, String text) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      ParsedDocuments.offline(kind, text);
    } catch (IllegalArgumentException _) {
      // Most of these documents are refused, and the refusal must be cheap too.
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
