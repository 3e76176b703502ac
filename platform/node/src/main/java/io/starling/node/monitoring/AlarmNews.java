package io.starling.node.monitoring;

import io.starling.router.Router;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Logs alarms, and publishes them in the master realm.
 *
 * @param node the name of this node
 */
public record AlarmNews(Router router, Uri masterRealm, String node, AlarmLog log)
    implements Alarms.Listener {

  private static final Uri RAISED = Uri.of("starling.alarm.raised");
  private static final Uri CLEARED = Uri.of("starling.alarm.cleared");

  @Override
  public void checked(List<Alarm> holding) {
    log.checked(holding);
  }

  @Override
  public void raised(Alarm alarm) {
    log.raised(alarm);
    publish(RAISED, alarm);
  }

  @Override
  public void cleared(Alarm alarm) {
    log.cleared(alarm);
    publish(CLEARED, alarm);
  }

  private void publish(Uri topic, Alarm alarm) {
    Map<String, Object> kwargs = new LinkedHashMap<>(alarm.view());
    List<?> args = List.of(kwargs.remove("name"), kwargs.remove("subject"));
    kwargs.put("node", node);
    router.client().publish(masterRealm, topic, new ValuePayload(args, kwargs));
  }
}
