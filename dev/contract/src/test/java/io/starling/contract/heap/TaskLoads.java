package io.starling.contract.heap;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Every value that a task's caller, worker or follower chooses. */
final class TaskLoads {

  private static final String START = "starling.task.start";
  private static final String FOLLOW = "starling.task.follow";

  private TaskLoads() {}

  static List<Load> all() {
    return List.of(
        Scene.load(
            "task arguments",
            START,
            (scene, _) ->
                run(scene, "job.silent", 1, scene.large.text(), scene.large.structure(0))),
        Scene.load("task output", START, (scene, _) -> run(scene, "job.output", 2)),
        Scene.load(
            "task checkpoint",
            "x_checkpoint",
            (scene, _) -> {
              run(scene, "job.checkpoint", 8);
              run(scene, "job.text_checkpoint", 1);
            }),
        Scene.load(
            "task outcomes",
            "starling.task.get starling.task.cancel starling.task.list",
            TaskLoads::outcomes),
        Scene.load(
            "task followers",
            FOLLOW,
            (scene, _) -> {
              follow(scene);
              scene.user().ping();
            }),
        Scene.load(
            "task followers that cancel",
            FOLLOW,
            (scene, _) -> {
              follow(scene);
              scene.user().cancel();
            }));
  }

  private static Object start(
      Scene scene, String procedure, Map<String, ?> keywords, Object... args) throws IOException {
    return ((Map<?, ?>)
            scene.call(scene.user(), START, List.of(procedure, List.of(args)), keywords))
        .get("id");
  }

  private static Object startDelayed(Scene scene, String procedure) throws IOException {
    return start(scene, procedure, Map.of("delay", "1h"));
  }

  private static void run(Scene scene, String procedure, int count, Object... args)
      throws IOException {
    List<Object> ids = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ids.add(start(scene, procedure, Map.of(), args));
    }
    scene.tenant.await().until(() -> scene.worker().running().containsAll(ids));
  }

  private static void outcomes(Scene scene, int number) throws IOException {
    for (String procedure : List.of("job.result", "job.error")) {
      Object id = start(scene, procedure, Map.of("key", "k" + number));
      scene
          .tenant
          .await()
          .until(
              () -> (Map<?, ?>) scene.call("starling.task.get", id),
              task -> task.get("state").toString().matches("completed|failed"));
    }
    scene.call(
        "starling.task.cancel", startDelayed(scene, "job." + number + LargeFields.URI.text()));
    scene.call(scene.user(), "starling.task.list", List.of(), Map.of("limit", 2));
  }

  /** Leaves a call waiting for news. */
  private static void follow(Scene scene) throws IOException {
    Object id = startDelayed(scene, "job.silent");
    Object position = ((Map<?, ?>) scene.call(FOLLOW, id)).get("position");
    scene
        .user()
        .send(User.CALL, scene.large.structure(0), FOLLOW, List.of(id), Map.of("after", position));
  }
}
