package io.starling.node.monitoring;

import io.starling.router.Router;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells of alarms in the log, and to subscribers in the master realm.
 *
 * @param node the name of this node
 */
public record AlarmNews(Router router, Uri masterRealm, String node) implements Alarms.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(AlarmNews.class);
  private static final Uri RAISED = Uri.of("starling.alarm.raised");
  private static final Uri CLEARED = Uri.of("starling.alarm.cleared");

  @Override
  public void raised(Alarm alarm) {
    LOG.atWarn()
        .addKeyValue("alarm", alarm.condition().name())
        .addKeyValue("subject", alarm.subject())
        .log("{}", alarm.text()); // Bug reports include the message, but not its arguments.
    publish(RAISED, alarm);
  }

  @Override
  public void cleared(Alarm alarm) {
    LOG.atInfo()
        .addKeyValue("alarm", alarm.condition().name())
        .addKeyValue("subject", alarm.subject())
        .log("an alarm has cleared");
    publish(CLEARED, alarm);
  }

  private void publish(Uri topic, Alarm alarm) {
    Map<String, Object> kwargs = new LinkedHashMap<>(alarm.view());
    List<?> args = List.of(kwargs.remove("name"), kwargs.remove("subject"));
    kwargs.put("node", node);
    router.client().publish(masterRealm, topic, new ValuePayload(args, kwargs));
  }
}
