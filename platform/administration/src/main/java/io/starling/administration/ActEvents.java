package io.starling.administration;

import io.starling.router.Router;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Publishes an event for each change, such as {@code starling.user.added}, and a copy under {@code
 * bondy.}. Events go to the affected realm and to the master realm.
 *
 * <p>The arguments are Bondy's: the realm, then the object's name unless the object is the realm.
 * Keywords identify the caller and the procedure.
 *
 * <p>Threads: safe for all.
 */
public final class ActEvents implements AdminAct.Witness {

  private static final String OURS = "starling.";
  private static final String BONDY = "bondy.";

  private final Router router;
  private final Uri masterRealm;

  public ActEvents(Router router, Uri masterRealm) {
    this.router = router;
    this.masterRealm = masterRealm;
  }

  @Override
  public boolean saw(AdminAct act) {
    String topic = act.topic();
    if (topic != null) {
      tell(act, topic);
    }
    return true;
  }

  private void tell(AdminAct act, String topic) {
    boolean isOfTasks = topic.startsWith("realm.task.");
    boolean isOfRealm = topic.startsWith("realm.") && !isOfTasks;
    boolean hasObject = !act.object().isEmpty();
    Uri about = isOfRealm && hasObject ? Uri.of(act.object()) : act.realm();
    List<String> args =
        isOfRealm || !hasObject ? List.of(about.text()) : List.of(about.text(), act.object());
    Map<String, Object> kwargs = new LinkedHashMap<>();
    kwargs.put("procedure", OURS + act.procedure());
    kwargs.put("authid", act.call().principal().authid());
    kwargs.put("session", act.call().session());
    publish(masterRealm, topic, args, kwargs);
    // The id is the only secret of an anonymous client's task.
    if (!about.equals(masterRealm) && !isOfTasks) {
      publish(about, topic, args, kwargs);
    }
  }

  private void publish(Uri realm, String topic, List<String> args, Map<String, Object> kwargs) {
    router.client().publish(realm, Uri.of(OURS + topic), new ValuePayload(args, kwargs));
    // For this one topic, Bondy sends the name without the realm.
    List<String> bondyArgs = topic.equals("user.added") ? List.of(args.getLast()) : args;
    router.client().publish(realm, Uri.of(BONDY + topic), new ValuePayload(bondyArgs, kwargs));
  }
}
