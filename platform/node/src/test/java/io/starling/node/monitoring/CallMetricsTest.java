package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the series of realms show when there are more than have their own. */
class CallMetricsTest {

  private static final Uri NAMED = Uri.of("com.shop0");
  private static final Uri UNNAMED = Uri.of("others");

  private final CallMetrics metrics = new CallMetrics();
  private final Map<Uri, List<CallTimes>> realms = new LinkedHashMap<>();

  @BeforeEach
  void fill() {
    for (int i = 0; i < CallMetrics.REALMS_MAX; i++) {
      call(Uri.of("com.shop" + i));
    }
    call(UNNAMED);
    assertThat(calls("others")).isEqualTo(1);
  }

  @Test
  void theOthersKeepTheCallsOfARealmThatIsRemoved() {
    realms.remove(UNNAMED);
    assertThat(calls("others")).isEqualTo(1);

    call(UNNAMED);
    call(UNNAMED);
    assertThat(calls("others")).isEqualTo(3);
  }

  @Test
  void aNewRealmGetsThePlaceOfARemovedOneAndTheOthersStayWhereTheyAre() {
    Uri late = Uri.of("com.late");
    call(late);
    assertThat(calls("others")).isEqualTo(2);

    realms.remove(NAMED);
    assertThat(calls("others")).isEqualTo(2);
    assertThat(calls("com.late")).isZero();

    call(Uri.of("com.new"));
    assertThat(calls("com.new")).isEqualTo(1);
    assertThat(calls("com.shop0")).isZero();
    assertThat(calls("others")).isEqualTo(2);
  }

  @Test
  void aRealmWhoseLabelIsTakenIsAmongTheOthers() {
    realms.clear();
    assertThat(calls("others")).isEqualTo(1);
    call(Uri.of("a\u202E"));
    call(Uri.of("a\\u202E"));

    assertThat(calls("a\\u202E")).isEqualTo(1);
    assertThat(calls("others")).isEqualTo(2);
  }

  private void call(Uri realm) {
    realms
        .computeIfAbsent(realm, _ -> List.of(new CallTimes()))
        .getFirst()
        .add(Outcome.RESULT, 1, 1);
  }

  /** Returns how many calls the series of a realm has. */
  private long calls(String realm) {
    Labels series = Labels.of("realm", realm, "outcome", "result", "part", "callee");
    return metrics.snapshot(realms).getDataPoints().stream()
        .filter(point -> point.getLabels().equals(series))
        .mapToLong(HistogramDataPointSnapshot::getCount)
        .sum();
  }
}
