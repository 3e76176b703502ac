package io.starling.distribution.arguments;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.distribution.Sources;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.router.port.BuiltInProcedure;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls every built-in procedure of a node with all features, with a grant on all URIs. */
@Timeout(120)
@FullTier
class GrantRulesTest {

  private static final Pattern RESERVED = Pattern.compile("\"((?:wamp|starling)(?:\\.[a-z_]+)+)\"");

  @Test
  void aGrantOnAllUrisCoversOnlyTheProceduresThatDeclareIt(@TempDir Path folder)
      throws IOException {
    try (TestNode node = TestNode.start(folder, "realms: [{uri: idle}]");
        Shop shop = new Shop(node)) {
      Set<String> names = reservedUrisInTheCode();
      Set<String> harmless = new TreeSet<>();
      for (BuiltInProcedure procedure : BuiltInProcedure.values()) {
        if (!BuiltInProcedure.ruleOf(procedure.uri()).isStrict()) {
          harmless.add(procedure.uri().text());
        }
      }
      for (AdminProcedure procedure : NodeInternals.procedures(node.node()).all()) {
        String name = "starling." + procedure.name();
        names.add(name);
        if (!procedure.scope().grantRule().isStrict()) {
          harmless.add(name);
        }
      }
      assertThat(names).containsAll(harmless).contains("wamp.session.kill", "starling.user.add");
      names.removeAll(harmless);

      Stream<String> covered =
          names.stream().filter(name -> !isRefusedOrUnknown(name, outcome(shop.other, name)));

      assertThat(covered).as("procedures that are missing from BuiltInProcedure").isEmpty();
    }
  }

  private static boolean isRefusedOrUnknown(String name, String outcome) {
    return outcome.startsWith("wamp.error.no_such_procedure")
        || (outcome.startsWith("wamp.error.not_authorized")
            && outcome.contains("grant that names " + name));
  }

  private static Set<String> reservedUrisInTheCode() {
    Set<String> names = new TreeSet<>();
    for (Path file : Sources.main()) {
      RESERVED.matcher(Sources.read(file)).results().forEach(it -> names.add(it.group(1)));
    }
    return names;
  }
}
