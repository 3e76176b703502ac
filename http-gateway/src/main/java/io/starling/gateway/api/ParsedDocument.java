package io.starling.gateway.api;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.gateway.api.SpecificationReader.Surroundings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a document says.
 *
 * @param specifications at least one
 * @param warnings for people who have written it
 * @param isList whether it is a list of them, perhaps with a single one
 */
record ParsedDocument(List<Specification> specifications, List<String> warnings, boolean isList) {

  /**
   * Reads one specification or a list of them.
   *
   * @param document as values or as text
   * @throws IllegalArgumentException with all faults
   */
  static ParsedDocument of(@Nullable Object document, Surroundings surroundings) {
    return of(document, surroundings, new Findings());
  }

  /** Reads the same, with findings that decide what is a fault. */
  static ParsedDocument of(
      @Nullable Object document, Surroundings surroundings, Findings findings) {
    String text = document instanceof String written ? written : "";
    Object value = document instanceof String written ? DocumentText.read(written) : document;
    boolean isList = value instanceof List;
    List<Specification> read = new ArrayList<>();
    List<?> all = value instanceof List<?> list ? list : Arrays.asList(value);
    for (int i = 0; i < all.size(); i++) {
      String pointer = isList ? "/" + i : "";
      Specification specification =
          new SpecificationReader(surroundings, findings).read(all.get(i), pointer);
      if (specification != null) {
        if (read.stream().anyMatch(other -> other.id().equals(specification.id()))) {
          findings.fault(pointer, "another API of the document has the id " + specification.id());
        }
        read.add(specification);
      }
    }
    if (findings.hasFaults()) {
      throw new IllegalArgumentException(String.join("\n", findings.faults(text)));
    }
    if (read.isEmpty()) {
      throw new IllegalArgumentException("the document has no API");
    }
    return new ParsedDocument(List.copyOf(read), findings.warnings(text), isList);
  }
}
