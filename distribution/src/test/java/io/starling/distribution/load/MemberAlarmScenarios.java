package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scenarios of {@link MemberAlarmsTest}. */
public final class MemberAlarmScenarios implements Callable<Void> {
  private static final Pattern FORGET = Pattern.compile("starling cluster forget ([-\\w]+)");

  private final Path folder;
  private final String scenario;
  private Fleet fleet;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public MemberAlarmScenarios(Path folder, String scenario) {
    this.folder = folder;
    this.scenario = scenario;
  }

  @Override
  public Void call() throws Exception {
    switch (scenario) {
      case "only member" -> onlyMember();
      case "later history" -> laterHistory();
      case "advice" -> advice();
      default -> throw new IllegalArgumentException(scenario);
    }
    return null;
  }

  private void start(int nodes) throws Exception {
    fleet = new Fleet(folder, nodes, new Random());
    new StoredItems(fleet.cluster, EnumSet.of(ItemKind.HISTORY)).writeAt(fleet.hosts.getFirst());
  }

  private void onlyMember() throws Exception {
    start(1);
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(fleet.alarms()).isEmpty();

    setHistory(ORDERS, "copies_missing", "refuse");
    fleet.awaitAlarm("event_copies_missing.*");
    fleet.add();
    fleet.awaitNoAlarm(".*");
  }

  private void laterHistory() throws Exception {
    start(2);
    setHistory("com.earlier", "copies", 1);
    Host dead = fleet.kill(fleet.hosts.getLast());
    fleet.awaitAlarm("data_unreachable history com.earlier.*");
    setHistory("com.later", "copies", 1);

    fleet.awaitReady(fleet.start(fleet.kill(fleet.hosts.getFirst())));

    fleet.awaitAlarm("data_unreachable history com.earlier.*");
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.contains("com.later"));
    assertThatThrownBy(() -> forget("node-1"))
        .hasMessageContaining("com.earlier")
        .hasMessageNotContaining("com.later");

    fleet.awaitReady(fleet.start(dead));
    fleet.kill(dead);
    fleet.awaitAlarm("data_unreachable history com.later.*");
  }

  private void advice() throws Exception {
    start(2);
    replaceSecondNode();
    fleet.kill(fleet.hosts.getLast());
    follow("node_down.*");

    fleet.awaitReady(fleet.startEmpty(1));
    setHistory("com.single", "copies", 1);
    replaceSecondNode();
    replaceSecondNode();
    follow("data_unreachable.*replaced disks.*");
  }

  private void replaceSecondNode() throws Exception {
    fleet.kill(fleet.hosts.getLast());
    fleet.awaitReady(fleet.startEmpty(1));
  }

  /** Runs the command that an alarm names, until the alarm ends. */
  private void follow(String alarm) throws InterruptedException {
    fleet.awaitAlarm(alarm);
    while (fleet.hasAlarm(alarm)) {
      String text =
          fleet.alarms().stream().filter(it -> it.matches(alarm)).findFirst().orElseThrow();
      Matcher command = FORGET.matcher(text);
      assertThat(command.find()).as(text).isTrue();
      forget(command.group(1));
      Thread.sleep(Duration.ofSeconds(5));
    }
  }

  private void forget(String member) {
    fleet.call(fleet.hosts.getFirst(), "cluster.forget", member);
  }

  private void setHistory(String uri, String key, Object value) throws InterruptedException {
    fleet.cluster.change("history.set", REALM, Map.of("uri", uri, "durable", true, key, value));
  }
}
