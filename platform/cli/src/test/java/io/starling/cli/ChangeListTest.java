package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeListTest {
  private final List<String> questions = new ArrayList<>();

  @Test
  void onlyTheDeletionOfUsersNeedsAnAnswer() {
    ChangeList.confirm(change("remove", "group"), questions::add);
    ChangeList.confirm(change("update", "user"), questions::add);
    ChangeList.confirm(change("remove", "user"), questions::add);

    assertThat(questions).containsExactly("This deletes 1 user: eve (shop). Continue?");
    assertThatThrownBy(() -> ChangeList.confirm(change("remove", "user"), _ -> false))
        .hasMessageContaining("nothing was changed");
  }

  @Test
  void aFailedPreviewNeedsAnAnswerToo() {
    ChangeList.confirm(
        _ -> {
          throw new CommandFailure("unknown keyword dry_run");
        },
        questions::add);

    assertThat(questions).singleElement().asString().contains("dry_run", "can delete users");
  }

  private static ChangeList.Source<RuntimeException> change(String action, String kind) {
    return pages ->
        pages.accept(
            List.of(Map.of("realm", "shop", "action", action, "kind", kind, "name", "eve")));
  }
}
