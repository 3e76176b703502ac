package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.backup.CombinedArchive;
import io.starling.kit.data.DataReport;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The gaps of an archive that gives no warning itself. */
class CheckedArchiveTest {

  private static final Uri SHOP = Uri.of("shop");

  private boolean isBehind;

  private List<String> gaps(DataReport report, boolean hasJoined) throws IOException {
    return new CheckedArchive(
            new CombinedArchive(Map.of()),
            () -> report,
            () -> hasJoined,
            () -> isBehind,
            () -> true,
            Uri.of("master"))
        .write(List.of(SHOP), _ -> {})
        .gaps();
  }

  @Test
  void anEmptyNodeThatWaitsForItsClusterHasNoCompleteBackup() throws IOException {
    assertThat(gaps(DataReport.EMPTY, false)).hasSize(1);
    assertThat(gaps(DataReport.EMPTY, true)).isEmpty();
  }

  @Test
  void aBackupWaitsForANodeThatIsCatchingUp() {
    Iterator<Boolean> states = List.of(true, true, false).iterator();

    new CheckedArchive(
            new CombinedArchive(Map.of()),
            () -> DataReport.EMPTY,
            () -> true,
            states::next,
            () -> true,
            SHOP)
        .awaitStore();

    assertThat(states).isExhausted();
  }

  @Test
  void aNodeThatIsBehindHasNoCompleteBackup() throws IOException {
    isBehind = true;

    assertThat(gaps(DataReport.EMPTY, true)).singleElement().asString().contains("not caught up");
  }

  @Test
  void eventsOnReplacedDisksAreAGap() throws IOException {
    Subject orders = new Subject(SHOP, "history", "orders");
    DataReport.Row row =
        new DataReport.Row(orders, 2, true, 200, 0, 0, true, 100, Map.of(), Map.of(), Map.of());
    DataReport report = new DataReport(List.of(row), Set.of("a", "b"), Map.of(), List.of("a", "b"));

    assertThat(gaps(report, true))
        .containsExactly(
            "history orders in shop has at least 100 items that no reachable node stores");
  }
}
