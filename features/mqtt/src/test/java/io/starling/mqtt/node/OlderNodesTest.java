package io.starling.mqtt.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.assignment.LiveNodes;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OlderNodesTest {

  @Test
  void alarmNamesEachOlderNodeWhileSessionsAreStored() {
    AtomicBoolean hasSessions = new AtomicBoolean();
    OlderNodes nodes = new OlderNodes(hasSessions::get);
    var problems = nodes.condition().wrong();

    nodes.setNodes(new LiveNodes(Set.of("new", "old"), Set.of(), Set.of("old")));
    assertThat(problems.get()).isEmpty();

    hasSessions.set(true);
    assertThat(problems.get()).containsOnlyKeys("old");

    nodes.setNodes(LiveNodes.of(Set.of("new", "old")));
    assertThat(problems.get()).isEmpty();
  }
}
