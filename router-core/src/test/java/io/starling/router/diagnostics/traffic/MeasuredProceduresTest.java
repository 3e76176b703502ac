package io.starling.router.diagnostics.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MeasuredProceduresTest {
  private final MeasuredProcedures measured = new MeasuredProcedures();

  @BeforeEach
  void select() {
    measured.select(
        Uri.of("shop"),
        List.of(
            new ProcedureSelection(Uri.of("app."), MatchPolicy.PREFIX, null),
            new ProcedureSelection(Uri.of("app.7.get"), MatchPolicy.EXACT, null)));
  }

  @Test
  void namesBeyondTheLimitShareOneSeries() {
    call("app.typo", null);
    for (int i = 0; i < MeasuredProcedures.NAMES_MAX + 5; i++) {
      call("app.p" + i, "app.p" + i);
    }
    call("app.p0", "app.p0");

    assertThat(calls())
        .hasSize(MeasuredProcedures.NAMES_MAX + 1)
        .containsEntry("app.p0", 2L)
        .containsEntry("others", 6L);
  }

  @Test
  void aPatternRegistrationHasOneNameExceptForExactSelections() {
    call("app.1.get", "app..get");
    call("app.2.get", "app..get");
    call("app.7.get", "app..get");

    assertThat(calls()).isEqualTo(Map.of("app..get", 2L, "app.7.get", 1L));
  }

  @Test
  void aCallWithoutACalleeOpensOnlyTheSeriesOfAnExactSelection() {
    call("app.7.get", null);
    call("app.add", null);
    call("app.add", "app.add");
    call("app.add", null);

    assertThat(calls()).isEqualTo(Map.of("app.7.get", 1L, "app.add", 2L, "others", 1L));
  }

  private void call(String procedure, @Nullable String served) {
    measured.countsOf(Uri.of(procedure), served == null ? null : Uri.of(served)).add(false);
  }

  private Map<String, Long> calls() {
    return measured.byName().entrySet().stream()
        .collect(Collectors.toMap(it -> it.getKey().text(), it -> it.getValue().calls().sum()));
  }
}
