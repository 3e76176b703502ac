package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The checks of {@link ConventionsTest} for prefixes of ids. */
final class IdConventions {

  /** Users choose these ids, or no procedure lists them. */
  private static final String EXACT =
      "(api|kafka|mqtt session) \\w+|connector import|postgres retry|consumer skip|history erase"
          + "|ticket issue";

  /** These take prefixes, but would wait, or need more than a {@link Shop} has. */
  private static final String NOT_RUN = "\\w+ dead-letters \\w+|openid logout|task follow|trace";

  private final TestNode node;
  private final Shop shop;
  private final List<String> checked = new ArrayList<>();

  IdConventions(TestNode node, Shop shop) {
    this.node = node;
    this.shop = shop;
  }

  /** Fails for a command that is neither run with a prefix, nor listed as an exception. */
  void check(List<String> commands) {
    Object ticket = ((Map<?, ?>) shop.ann.call("starling.ticket.issue").join().value()).get("id");
    List<?> keys = (List<?>) shop.root.call("starling.key.list", "shop").join().value();
    byPrefix(ticket, "ticket revoke");
    byPrefix(((Map<?, ?>) keys.getFirst()).get("id"), "key revoke");
    byPrefix(
        shop.task,
        "task get",
        "task inspect",
        "why task",
        "task retry",
        "task cancel",
        "task delete");
    byPrefix(shop.registration, "registration callees");
    byPrefix(shop.subscription, "subscription subscribers");
    byPrefix(shop.session(), "session get", "session drain", "session kill");
    assertThat(commands)
        .filteredOn(it -> !it.matches(EXACT) && !it.matches(NOT_RUN))
        .containsExactlyInAnyOrderElementsOf(checked);

    shop.root.call("starling.group.add", "shop", Map.of("name", "warehouse-east")).join();
    assertThat(run("group delete", "warehouse").code()).isEqualTo(ExitCode.FAILED);
  }

  private void byPrefix(Object id, String... commands) {
    String prefix = "%.10s".formatted(id);
    for (String command : commands) {
      CommandRun run = run(command, prefix);
      assertThat(run.code()).as("%s: %s", command, run.err()).isEqualTo(ExitCode.DONE);
      checked.add(command);
    }
  }

  private CommandRun run(String command, String argument) {
    List<String> line = new ArrayList<>(List.of(command.split(" ")));
    line.addAll(List.of("--url", node.node().listeners().get("http").getFirst()));
    line.addAll(List.of("--as-realm", "shop", "--authid", "ann", "--secret", "open sesame"));
    line.addAll(List.of("--realm", "shop", "--", argument));
    return CommandRun.of(AllCommands.SET, line.toArray(String[]::new));
  }
}
