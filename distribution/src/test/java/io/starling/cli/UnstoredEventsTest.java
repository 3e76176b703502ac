package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The commands say when acknowledged events do not reach a history or a consumer. */
@FullTier
class UnstoredEventsTest extends NodeCommands {

  private static final String TOPIC = "com.orders";
  private static final String WITHOUT_HISTORY =
      "{uri: realm1, security_enabled: false, event_history: []}";

  @Override
  protected CommandSet commands() {
    return AllCommands.SET;
  }

  @Test
  void aRemovedHistoryIsReportedUntilItsRemedyBringsTheEventsBack() throws IOException {
    done("history", "set", "realm1", "com.", "--match=prefix", "--durable", "--time=90d");
    done("history", "set", "realm1", "org.empty", "--durable");
    publish(Receivers.ALL);
    String before = done("history", "get", "realm1", "com.", "--match=prefix");
    String realm = file("realm.yaml", WITHOUT_HISTORY).toString();

    assertThat(run("diff", "--prune", realm).err()).contains("history prefix com.", "1 event");
    assertThat(run("doctor").err()).isEmpty();
    CommandRun applied = run("apply", "--prune", "--force", realm);
    assertThat(applied.code()).isEqualTo(ExitCode.DONE);
    assertThat(applied.err())
        .contains("discarded 1 event of the history prefix com.")
        .doesNotContain("org.empty");
    assertDoctorLists("history prefix com.");
    stop();
    start();
    assertDoctorLists("history prefix com.");

    done(applied.err().replaceAll("(?s).*'starling (history set [^']+)'.*", "$1").split(" ", -1));
    assertThat(done("history", "get", "realm1", "com.", "--match=prefix")).isEqualTo(before);
    assertThat(run("doctor").err()).isEmpty();
  }

  private void assertDoctorLists(String history) {
    CommandRun doctor = run("doctor");
    assertThat(doctor.err()).contains(history, "starling history set").hasLineCount(1);
    assertThat(doctor.code()).isEqualTo(ExitCode.DONE);
  }

  @Test
  void everyEditThatRemovesAHistoryNeedsForceAndNamesTheRemedy() throws IOException {
    done("backup", "create", "before");
    Path inMemory = file("memory.yaml", "event_history: [{uri: " + TOPIC + ", durable: false}]");
    for (String edit :
        List.of(
            "backup restore before --realm=realm1",
            "history set realm1 " + TOPIC + " --no-durable",
            "realm update realm1 --file=" + inMemory)) {
      done("history", "set", "realm1", TOPIC, "--durable");
      publish(Receivers.ALL);
      failed("of the history exact " + TOPIC, edit.split(" ", -1));
      assertThat(run((edit + " --force").split(" ", -1)).err())
          .contains("discarded", "starling history set realm1 " + TOPIC);
    }

    done("history", "set", "realm1", TOPIC, "--durable");
    assertThat(run("history", "delete", "realm1", TOPIC, "--force").err())
        .contains("discarded")
        .doesNotContain("history set");
    await().untilAsserted(() -> assertThat(run("doctor").err()).isEmpty());
  }

  @Test
  void anAdministratorsConsumerReportsTheAddressedEventsThatItSkips() {
    done("history", "set", "realm1", TOPIC, "--durable");
    done("consumer", "create", "realm1", "billing", TOPIC, "com.bill");
    assertThat(done("why", "dropped")).doesNotContain("billing");

    publish(new Receivers(null, null, null, null, Set.of("ann"), null));
    publish(Receivers.ALL);

    await()
        .untilAsserted(
            () -> assertThat(done("why", "dropped")).contains("consumer billing", TOPIC, "run_as"));
    stop();
    start();
    assertThat(done("consumer", "get", "realm1", "billing", "--json"))
        .contains("\"skipped\":1", "\"missed\":0");
    assertThat(done("alarm", "list")).doesNotContain("durable_data_lost");
  }

  @Test
  void aConsumerOfAnotherTopicDoesNotHideAUserOfTheSameName() {
    done("history", "set", "realm1", TOPIC, "--durable");
    done("consumer", "create", "realm1", "billing", TOPIC, "com.bill");
    String[] why = {
      "why", "event", "--realm=realm1", "com.prices", "--from=anonymous", "--to=billing"
    };
    assertThat(run(why).out()).contains("consumer billing reads " + TOPIC);

    done("user", "add", "realm1", "billing");

    assertThat(run(why).out()).contains("billing has no open session").doesNotContain("consumer");
  }

  /** A webhook pauses itself if it runs as any other user. */
  @Test
  void theRemedyForAWebhooksSkipsAsksForAnAdministrator() {
    CommandRun added =
        run("webhook", "add", "realm1", "orders", TOPIC, url().replace("ws:", "http:"));
    assertThat(added.code()).isEqualTo(ExitCode.DONE);

    publish(new Receivers(null, null, null, null, Set.of("ann"), null));

    await().until(() -> done("why", "dropped").contains("webhook orders"));
    assertThat(done("why", "dropped")).contains("run_as", "administrator of the realm");
  }

  private void publish(Receivers receivers) {
    try (WampClient client =
        WampClient.connect(ClientConfig.builder(url(), "realm1").build()).join()) {
      client.publish(PublishRequest.to(TOPIC).withReceivers(receivers).withAcknowledge()).join();
    }
  }
}
