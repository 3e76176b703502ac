package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import java.io.IOException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class LinkProblemsTest {

  private static final Endpoint NODE = new Endpoint("10.0.0.2", 18086);
  private static final Refusal SECRET = Refusal.secretsDiffer();

  private final Counts counts = new Counts(1, null);
  private final LinkProblems linkProblems = new LinkProblems(counts);

  private static long seconds(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  @Test
  void eachRefusalIsCountedByItsReason() {
    linkProblems.refused("10.0.0.2", NODE, SECRET, 0);
    linkProblems.refused("10.0.0.2", NODE, SECRET, 1);
    linkProblems.refused("10.0.0.3", null, Refusal.failed("10.0.0.3", null, 18086), 2);

    assertThat(counts.get(ClusterCounter.REFUSED_SECRET)).isEqualTo(2);
    assertThat(counts.get(ClusterCounter.REFUSED_FOREIGN)).isEqualTo(1);
  }

  @Test
  void nodesAreShownAsLongAsItGoesOnAndStrangersNever() {
    linkProblems.refused("10.0.0.2", NODE, SECRET, 0);
    linkProblems.refused("10.0.0.3", null, Refusal.failed("10.0.0.3", null, 18086), 0);

    assertThat(linkProblems.shown(seconds(60))).containsOnlyKeys(NODE);
    assertThat(linkProblems.shown(seconds(100))).isEmpty();
  }

  @Test
  void aNodeThatStopsDuringTheHandshakeHasNoTlsProblem() {
    SSLException broken =
        new SSLException("failure when writing TLS control frames", new IOException("Broken pipe"));

    linkProblems.refused("10.0.0.2", NODE, Refusal.failed("10.0.0.2", broken, 0), 0);

    assertThat(linkProblems.shown(1)).isEmpty();
  }

  @Test
  void whatIsSettledIsNotShownAnyMore() {
    linkProblems.refused("10.0.0.2", NODE, SECRET, 0);

    linkProblems.settled(NODE);

    assertThat(linkProblems.shown(0)).isEmpty();
  }

  @Test
  void nodesThatAreLinkedAlreadyAreNoComplaint() {
    linkProblems.refused("10.0.0.2", NODE, Refusal.linked(), 0);

    assertThat(linkProblems.shown(0)).isEmpty();
  }
}
