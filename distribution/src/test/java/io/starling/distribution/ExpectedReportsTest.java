package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.AskedReport;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports that cluster protocol 11 requires, although this version asks for none of them. */
@FullTier
class ExpectedReportsTest {

  private static final Duration DEADLINE = Duration.ofMinutes(1);

  @Test
  void aNodeAnswersTheReportsThatItsPeersCanAskFor(@TempDir Path directory) throws IOException {
    try (TestNode node = TestNode.start(directory, "realms: []")) {
      assertThat(AskedReport.of(node.node(), "openid.confirm"))
          .as("the report without which a peer deletes all browser logins")
          .succeedsWithin(DEADLINE);
      assertThat(AskedReport.of(node.node(), "contract.support"))
          .as("the report without which a peer raises a false alarm")
          .succeedsWithin(DEADLINE);
    }
  }
}
