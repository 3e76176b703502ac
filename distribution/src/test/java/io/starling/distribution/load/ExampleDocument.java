package io.starling.distribution.load;

import io.starling.kit.document.DocumentKind;
import io.starling.node.config.FeatureSettings;
import io.starling.settings.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** An example from a feature's declaration, under a name that contains a number. */
public record ExampleDocument(DocumentKind<?> kind, String text) {

  private static final List<DocumentKind<?>> KINDS =
      Schema.defaults(FeatureSettings.class).providers().stream()
          .flatMap(provider -> provider.kinds().stream())
          .filter(kind -> !ChurnCycles.LEFT_OUT.containsKey(kind.name()))
          .toList();

  /**
   * Returns the examples of all kinds for a realm.
   *
   * @param partner replaces the address in each URL, such as {@code ://127.0.0.1:1}
   */
  public static List<ExampleDocument> ofAllKinds(String realm, int number, String partner) {
    List<ExampleDocument> all = new ArrayList<>();
    for (DocumentKind<?> kind : KINDS) {
      for (String example : kind.examples()) {
        String text =
            example
                .replaceAll("://[^/\\s\"]+", partner)
                .replace("realm1", realm)
                .replaceFirst("^(name|id|procedure): \\S+", "$0x" + number)
                .replace("/company/", "/companyx" + number + "/");
        all.add(new ExampleDocument(kind, text));
      }
    }
    return all;
  }

  /** Returns the argument with which the document is deleted. */
  public Object name() {
    Map<?, ?> values = (Map<?, ?>) kind.read(text);
    return Stream.of(kind.key(), "procedure")
        .<Object>map(values::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("default");
  }
}
