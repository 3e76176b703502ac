package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * A kind of stored data, and how clients write, delete and read its numbered items. If the data has
 * alarms of its own, their subjects start with the constant's name.
 */
enum ItemKind {
  /** A retained event, which is acknowledged when one node has it on disk. */
  RETAINED("events") {
    @Override
    Object write(Visit at, int item) {
      at.publish(PublishRequest.to(STATE + item).withArgs(item).withRetain());
      return STATE + item;
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) {
      for (Object topic : written.values()) {
        at.subscribe(SubscribeRequest.to((String) topic).withRetained(), found);
      }
    }
  },

  /** A stored value of a live map. */
  VALUE("events") {
    @Override
    Object write(Visit at, int item) {
      at.publish(PublishRequest.to(STATE + item).withArgs(item).withRetain().withStored(true));
      return STATE + item;
    }

    @Override
    boolean delete(Visit at, Object topic) {
      at.publish(
          PublishRequest.to((String) topic)
              .withAttributes(Map.of("x_retained_remove", true))
              .withRetain()
              .withStored(true)
              .withRevision(1));
      return true;
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) throws Exception {
      RETAINED.read(at, written, found);
    }
  },

  HISTORY("events") {
    @Override
    void prepare(Visit at) {
      at.administer("history.set", Map.of(), Map.of("uri", ORDERS, "durable", true));
    }

    @Override
    Object write(Visit at, int item) {
      return at.publish(PublishRequest.to(ORDERS).withArgs(item));
    }

    @Override
    boolean delete(Visit at, Object publication) {
      at.administer("history.erase", Map.of("publication", publication));
      return true;
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) {
      at.subscribe(SubscribeRequest.to(ORDERS).withAfter("earliest"), found);
    }
  },

  /** A message for a sleeping device. Reading removes it from the queue. */
  MQTT("mqtt-sessions") {
    @Override
    void prepare(Visit at) throws Exception {
      at.connect("device", _ -> {}).subscribe(COMMANDS.replace('.', '/'));
    }

    @Override
    Object write(Visit at, int item) {
      return at.publish(PublishRequest.to(COMMANDS).withArgs(item));
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) throws Exception {
      at.connect("device", found);
    }
  },

  /** A persistent MQTT session. */
  SESSION("mqtt-sessions") {
    @Override
    Object write(Visit at, int item) throws Exception {
      at.connect("sensor-" + item, _ -> {}).subscribe("com/sensors");
      return "sensor-" + item;
    }

    @Override
    boolean delete(Visit at, Object clientId) {
      at.administer("mqtt.session.delete", Map.of("force", true), clientId);
      return true;
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) {
      findIn(at.administer("mqtt.session.list", Map.of()), "client_id", written, found);
    }
  },

  /** A delayed task. It counts as deleted if it was canceled before its first attempt. */
  TASK("tasks") {
    @Override
    void prepare(Visit at) {
      at.administer("policy.load", Map.of(), JOB_POLICY);
      at.administer("grant.create", Map.of(), Deployment.grant(Application.USER, "wamp.call"));
    }

    @Override
    Object write(Visit at, int item) {
      CallRequest start =
          CallRequest.to("starling.task.start")
              .withArgs(JOB, List.of(item))
              .withKwargs(Map.of("delay", "25s"));
      return field(at.app.call(start).join().value(), "id");
    }

    @Override
    boolean delete(Visit at, Object id) {
      Object task = at.app.call("starling.task.cancel", id).join().value();
      return field(task, "state").equals("canceled") && field(task, "attempt").equals(0L);
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) {
      written.forEach(
          (item, id) ->
              at.app
                  .call("starling.task.get", id)
                  .thenAccept(
                      task -> {
                        if (!field(task.value(), "state").equals("canceled")) {
                          found.accept(item);
                        }
                      }));
    }
  },

  /** A user. */
  STORE("store") {
    @Override
    Object write(Visit at, int item) {
      at.administer("user.add", Map.of(), Map.of("username", "user-" + item));
      return "user-" + item;
    }

    @Override
    boolean delete(Visit at, Object name) {
      at.administer("user.delete", Map.of(), name);
      return true;
    }

    @Override
    void read(Visit at, Map<Integer, Object> written, IntConsumer found) {
      findIn(at.administer("user.list", Map.of()), "username", written, found);
    }
  };

  static final String COMMANDS = "com.device.commands";
  static final String JOB = "com.job";
  static final Map<String, ?> JOB_POLICY = Map.of("name", "job", "uri", JOB, "durable", true);
  private static final String STATE = "com.state.";

  /** The folder of the {@code StoredData} that has these items. */
  final String folder;

  ItemKind(String folder) {
    this.folder = folder;
  }

  /** Creates what the realm needs before the first item. */
  void prepare(Visit at) throws Exception {}

  /** Waits for the acknowledgement, and returns the item's key. */
  abstract Object write(Visit at, int item) throws Exception;

  /** Returns whether the node has promised that the item is gone. */
  boolean delete(Visit at, Object key) {
    throw new UnsupportedOperationException(this + " has no deletion");
  }

  boolean hasDeletion() {
    return this != RETAINED && this != MQTT;
  }

  /** Starts to look for items, which can arrive until the visit ends. */
  abstract void read(Visit at, Map<Integer, Object> written, IntConsumer found) throws Exception;

  private static void findIn(
      Object rows, String column, Map<Integer, Object> written, IntConsumer found) {
    List<Object> keys = ((List<?>) rows).stream().map(row -> field(row, column)).toList();
    written.keySet().stream()
        .filter(item -> keys.contains(written.get(item)))
        .forEach(found::accept);
  }

  private static Object field(Object row, String name) {
    return ((Map<?, ?>) row).get(name);
  }
}
