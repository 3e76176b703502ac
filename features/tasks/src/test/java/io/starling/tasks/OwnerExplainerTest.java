package io.starling.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.tasks.run.Request;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerExplainerTest {
  private final List<String> owners = new ArrayList<>();
  private int searches;

  @ParameterizedTest
  @CsvSource({"500, 2500", "2, 50000"})
  void fewSearchesFindTheOwnerOfTheOldestTask(int users, int backlog) {
    owners.addAll(Collections.nCopies(backlog, "service"));
    owners.add("u1");
    Set<String> deleted =
        IntStream.range(0, users).mapToObj(i -> "u" + i).collect(Collectors.toSet());

    assertThat(new OwnerExplainer((_, search) -> page(search)).waitingFor(Uri.of("shop"), deleted))
        .containsExactly("the waiting tasks of user u1");
    assertThat(searches).isLessThanOrEqualTo(4);
  }

  private Map<String, ?> page(Request.Search search) {
    searches++;
    String owner = search.selection().owner();
    List<?> all =
        owners.stream()
            .filter(each -> owner.isEmpty() || each.equals(owner))
            .map(each -> Map.of("owner", each))
            .toList();
    int from = search.after().isEmpty() ? 0 : Integer.parseInt(search.after());
    int to = from + search.limit();
    return to < all.size()
        ? Map.of("tasks", all.subList(from, to), "next", String.valueOf(to))
        : Map.of("tasks", all.subList(from, all.size()));
  }
}
