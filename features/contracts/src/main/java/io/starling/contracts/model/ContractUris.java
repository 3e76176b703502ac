package io.starling.contracts.model;

import io.starling.documents.Findings;
import io.starling.router.port.UriPatterns;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the URIs of a contract. */
final class ContractUris {

  private static final int LENGTH_MAX = 1_024;
  private static final Pattern COMPONENT = Pattern.compile("[^\\s.#{}]+");
  private static final Pattern PARAMETER = Pattern.compile("\\{[A-Za-z_][A-Za-z0-9_]*}");

  /** A contract for these would let a realm's administrator block the router's own procedures. */
  private static final Set<String> RESERVED = Set.of("wamp", "starling", "bondy");

  private ContractUris() {}

  static void checkProcedure(String uri, String at, Findings findings) {
    checkError(uri, at, findings);
    checkNotReserved(TopicTemplate.of(uri), at, findings);
  }

  static void checkError(String uri, String at, Findings findings) {
    TopicTemplate template = TopicTemplate.of(uri);
    if (template.parameters().isEmpty()) {
      checkSyntax(template, at, findings);
    } else {
      findings.fault(at, "only topics can have URI parameters");
    }
  }

  static void checkTopic(TopicTemplate template, String at, Findings findings) {
    checkSyntax(template, at, findings);
    checkNotReserved(template, at, findings);
    List<String> names = template.parameters();
    if (Set.copyOf(names).size() < names.size()) {
      findings.fault(at, "names a parameter twice");
    }
  }

  private static void checkSyntax(TopicTemplate uri, String at, Findings findings) {
    if (uri.text().length() > LENGTH_MAX) {
      findings.fault(at, "is longer than " + LENGTH_MAX + " characters");
    } else if (UriPatterns.hasStar(uri.text())) {
      findings.fault(
          at, "'*' matches only a literal '*'; in a topic, use a parameter such as {name}");
    } else if (!uri.components().stream().allMatch(ContractUris::isComponent)) {
      findings.fault(
          at,
          "is not a valid URI: a component is empty, has a space or '#', or has a {parameter}"
              + " that is not the whole component");
    }
  }

  private static boolean isComponent(String text) {
    return COMPONENT.matcher(text).matches() || PARAMETER.matcher(text).matches();
  }

  private static void checkNotReserved(TopicTemplate uri, String at, Findings findings) {
    if (RESERVED.contains(uri.components().getFirst())) {
      findings.fault(at, "is reserved for the router");
    }
  }
}
