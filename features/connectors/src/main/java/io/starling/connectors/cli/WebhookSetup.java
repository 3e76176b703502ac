package io.starling.connectors.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.Terminal;
import io.starling.router.memory.TopicMatch;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The steps of {@code webhook add}. Closing an unfinished setup deletes what it has created. */
final class WebhookSetup implements AutoCloseable {

  private record Created(String kind, List<?> args, String description) {}

  private final AdminOptions.Session session;
  private final Terminal terminal;
  private final String realm;
  private final List<Created> created = new ArrayList<>();

  WebhookSetup(AdminOptions.Session session, Terminal terminal, String realm) {
    this.session = session;
    this.terminal = terminal;
    this.realm = realm;
  }

  /** Creates a durable history for a topic, unless one covers it already. */
  void requireHistory(String topic, MatchPolicy match) {
    boolean isInMemory = false;
    for (Map<String, Object> history : WebhookCommand.rows(session, "history.list", realm)) {
      String pattern = String.valueOf(history.get("uri"));
      MatchPolicy policy = WebhookCommand.policy(history.get("match"));
      if (Boolean.TRUE.equals(history.get("durable"))
          && TopicMatch.covers(policy, Uri.of(pattern), match, Uri.of(topic))) {
        return;
      }
      isInMemory |= policy == match && pattern.equals(topic);
    }
    if (isInMemory) {
      String options = "--match " + match.wireName() + " --durable";
      throw new CommandFailure(
          "starling: the history of "
              + topic
              + " is not durable; run "
              + String.join(" ", "starling history set", realm, topic, options));
    }
    Map<String, Object> history = Map.of("uri", topic, "match", match.wireName(), "durable", true);
    session.call("history.set", List.of(realm, history), Map.of());
    created.add(
        new Created(
            "history", List.of(realm, topic, match.wireName()), "a durable history for " + topic));
  }

  /** Creates a webhook. Takes over a consumer that a deleted connector has left. */
  void create(Map<String, Object> connector, Map<String, Object> consumer) {
    session.call("connector.load", List.of(realm, connector), Map.of());
    String name = String.valueOf(connector.get("name"));
    created.add(new Created("connector", List.of(realm, name), "the connector " + name));
    session.call("consumer.create", List.of(realm, consumer), Map.of("take_over", true));
    finish();
  }

  /** Changes a webhook. The consumer comes first, so that no event goes to a refused URL. */
  void update(Map<String, Object> connector, Map<String, Object> consumer) {
    session.call("consumer.create", List.of(realm, consumer), Map.of());
    finish(); // The consumer now depends on the histories.
    session.call("connector.load", List.of(realm, connector), Map.of());
  }

  private void finish() {
    created.forEach(item -> terminal.complain("created " + item.description()));
    created.clear();
  }

  @Override
  public void close() {
    for (Created item : created.reversed()) {
      // A history is not forced, because another reader may have begun to use it.
      Map<String, Object> force = Map.of("force", item.kind().equals("connector"));
      try {
        session.call(item.kind() + ".delete", item.args(), force);
      } catch (CommandFailure refused) {
        terminal.complain(refused.getMessage() + "; " + item.description() + " remains");
      }
    }
  }
}
