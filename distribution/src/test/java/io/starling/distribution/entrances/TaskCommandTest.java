package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code starling task} and {@code starling why task}. */
@FullTier
class TaskCommandTest extends TaskCluster {

  private String run(String line) {
    // On a busy machine, a long command reports its progress.
    return Commands.on(a, directory, line.split(" ", -1))
        .replaceAll("starling: .* \\.\\.\\. \\d+ s\\R", "");
  }

  private String start(String arguments) {
    String login =
        " --realm shop --url ws://" + a.node().listeners().get("http").getFirst() + "/ws";
    String output = Commands.offline(("task start " + arguments + login).split(" ", -1));
    assertThat(output).matches("0 [0-9a-f]{32}\n");
    return output.substring(2).strip();
  }

  @Test
  void theListShowsWhenADelayedTaskIsDue() {
    String id = start("jobs.open.later --delay 1h");

    assertThat(run("task list shop --procedure jobs.open.later"))
        .containsIgnoringCase("due")
        .containsPattern(id + "(.* \\d{4}-\\d\\d-\\d\\d){2}");
  }

  @Test
  void anOperatorFindsAFailedTaskAndRetriesIt() throws InterruptedException {
    String id = start("jobs.open.print letter --kwarg copies=2");
    await()
        .untilAsserted(
            () -> assertThat(run("why task shop " + id)).contains("is waiting", "no_worker: "));
    assertThat(run("task status shop")).containsPattern("jobs.open.print +blocked +1 ");

    BlockingQueue<Attempt> attempts = work("jobs.open.print");
    attempts.take().fail("jobs.error.paper");
    assertThat(run("task follow shop " + id)).startsWith("1 ").contains("out of paper");
    assertThat(run("task list shop --state failed"))
        .contains(id, "jobs.error.paper")
        .hasLineCount(2);
    assertThat(run("why task shop " + id))
        .contains("has failed with jobs.error.paper", "starling task inspect");
    assertThat(run("task get shop " + id))
        .contains("failed")
        .doesNotContain("letter", "out of paper");
    assertThat(run("task inspect shop " + id)).contains("letter", "copies", "out of paper");

    assertThat(run("task retry shop " + id)).startsWith("0 ");
    CompletableFuture<String> followed =
        CompletableFuture.supplyAsync(
            () -> run("task follow shop " + id), Thread::startVirtualThread);
    Attempt second = attempts.take();
    second.invocation().progress("page");
    second.result().complete("printed");
    assertThat(followed.join())
        .isEqualTo(
            """
            0 {"index":0,"args":["page"],"kwargs":{}}
            {"args":["printed"],"kwargs":{}}
            """);
    assertThat(run("task cancel shop " + id))
        .startsWith("1 ")
        .contains("nothing was canceled, because the task has already completed");
  }

  @Test
  void whyNamesTheErrorOfARetriedTaskWithoutItsMessage() throws InterruptedException {
    BlockingQueue<Attempt> attempts = work("jobs.open.scan");
    String id = start("jobs.open.scan");
    attempts.take().fail("starling.error.retry");
    Attempt second = attempts.take();

    assertThat(run("why task shop " + id))
        .contains("the last attempt failed with starling.error.retry", "starling task inspect")
        .doesNotContain("out of paper");
    second.result().complete("scanned");
  }

  @Test
  void aDelayedTaskIsStartedOnceAndCanceled() {
    String arguments = "jobs.open.remind --delay 1h --idempotency-key monday";
    String id = start(arguments);
    assertThat(start(arguments)).isEqualTo(id);
    assertThat(run("why task shop " + id)).contains("is waiting", "delayed: ");

    assertThat(run("task cancel shop " + id)).startsWith("0 ");
    assertThat(run("why task shop " + id)).contains("was canceled");
    assertThat(run("why task shop 7")).startsWith("1 ").contains("starling.error.no_such_task");
  }

  @Test
  void aListHasAllPages() {
    for (int batch = 0; batch < 11; batch++) {
      Stream.generate(() -> worker.call("starling.task.start", "jobs.many"))
          .limit(100)
          .toList()
          .forEach(CompletableFuture::join);
    }
    String list = "task list shop --json --procedure jobs.many --owner ";
    assertThat((List<?>) Json.read(run(list + "ann").substring(2)))
        .hasSize(1100)
        .doesNotHaveDuplicates();
    List<?> all = (List<?>) Json.read(run(list + "ann").substring(2));
    String[] cut =
        run(list + "ann --limit 3").split("starling: more entries follow; continue with ");
    assertThat((List<?>) Json.read(cut[0].substring(2))).hasSize(3);
    String rest = run(list + "ann " + cut[1].strip().replace("'", ""));
    assertThat((List<?>) Json.read(rest.substring(2))).hasSize(all.size() - 3);
    assertThat(run(list + "bob")).isEqualTo("0 []\n");
  }

  @Test
  void optionsSelectTheTasksToRepair() {
    String first = start("jobs.open.bulk");
    start("jobs.open.bulk");
    String other = start("jobs.open.other");
    String these = " shop --json --procedure jobs.open.bulk";

    assertThat(run("task cancel" + these + " --until 2020-01-01T00:00:00Z"))
        .startsWith("0 ")
        .contains("{\"canceled\":0}");
    assertThat(run("task cancel" + these + " --since 2020-01-01T00:00:00Z"))
        .startsWith("0 ")
        .contains("{\"canceled\":2}");
    assertThat(run("task delete" + these + " --unread"))
        .startsWith("0 ")
        .contains("{\"deleted\":0}");
    assertThat(run("task delete shop " + first)).startsWith("0 ").containsPattern("deleted\\W+1");
    assertThat(run("task retry" + these + " --all --state canceled"))
        .startsWith("0 ")
        .contains("{\"retried\":1}");
    assertThat(run("why task shop " + other)).contains("is waiting");
  }

  @Test
  void aHoldIsShownUntilItIsReleased() {
    assertThat(run("task hold shop --procedure job.typo"))
        .startsWith("1 ")
        .contains("invalid_argument", "no active call policy");
    assertThat(run("task hold shop --procedure jobs.held")).startsWith("0 ");
    assertThat(run("task status shop"))
        .contains("the tasks of jobs.held are held")
        .doesNotContain("paused");
    assertThat(run("task release shop --procedure jobs.held")).startsWith("0 ");
    assertThat(run("task status shop")).doesNotContain("are held");
  }

  @Test
  void theStatusShowsAHoldOfTheWholeRealm() {
    start("jobs.open.waits");
    assertThat(run("task status shop --json")).contains("\"all_held\":false");

    assertThat(run("task hold shop")).startsWith("0 ");
    String held = run("task status shop --json");
    assertThat(run("task release shop")).startsWith("0 ");

    assertThat(held).contains("\"all_held\":true");
  }

  @Test
  void theReplicasOfTasksAreCountedInLogEntries() {
    start("jobs.open.logged");

    assertThat(administrator.call("starling.data.status").join().value())
        .asString()
        .containsPattern("subject=task queue[^}]* unit=log entr");
  }

  @Test
  void aFilterThatHttpWouldIgnoreIsRefused() {
    HttpAdmin http =
        HttpAdmin.basic(a.node().listeners(), null, "bootstrap", a.node().bootstrapToken());
    for (String verb : List.of("cancel", "retry", "delete", "hold", "release")) {
      String path = "/realms/shop/services/" + verb + "_tasks?procedure=jobs.none";
      assertThat(http.tells("POST", path + "&ownr=ann", null))
          .startsWith("400 ")
          .contains("'ownr'");
      assertThat(http.tells("POST", path, Map.of("ownr", "ann")))
          .startsWith("400 ")
          .contains("'ownr'");
      assertThat(http.tells("POST", path, null)).startsWith("20");
    }
  }

  @Test
  void anUnclearSelectionIsRefused() {
    assertThat(run("task delete shop")).startsWith("2 ").contains("either a task's ID");
    assertThat(run("task delete shop 7 --all")).startsWith("2 ");
    assertThat(run("task delete shop --state failed --procedure ")).contains("must not be empty");
    assertThat(run("task delete shop --state waiting")).contains("cancel it first");
    assertThat(run("task retry shop --since yesterday")).contains("expected a time such as");
    assertThat(TestNode.outcome(administrator, "starling.realm.task.delete_many", REALM))
        .contains("invalid_argument");
  }
}
