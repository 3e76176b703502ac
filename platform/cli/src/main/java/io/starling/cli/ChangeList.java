package io.starling.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** How {@code apply}, {@code diff} and {@code backup restore} confirm and print their changes. */
public final class ChangeList {

  /** The description of {@code --yes}. */
  public static final String YES =
      "Deletes users without asking. The command asks only at a terminal.";

  private static final int NAMED_MAX = 10;

  /** Makes changes, or previews them. */
  @FunctionalInterface
  public interface Source<E extends Exception> {

    /** Passes the changes to a listener, page by page. Each names its realm. */
    void list(Consumer<List<?>> pages) throws E;
  }

  private ChangeList() {}

  /** Prints the changes, and returns whether there were any. */
  public static boolean print(
      Terminal terminal, AdminOptions admin, Source<RuntimeException> changes) {
    Rows rows = admin.rows("realm", "action", "kind", "name", "changes");
    try {
      changes.list(rows::add);
    } catch (CommandFailure failure) {
      if (!rows.isEmpty()) { // Earlier realms stay changed.
        rows.end();
      }
      throw failure;
    }
    if (rows.isEmpty() && !admin.isJson()) {
      terminal.print("nothing differs");
    } else {
      rows.end();
    }
    return !rows.isEmpty();
  }

  /**
   * Asks before users are deleted, if there is a terminal.
   *
   * @throws CommandFailure unless the answer is yes
   */
  public static <E extends Exception> void confirm(Terminal terminal, Source<E> preview) throws E {
    if (terminal.isOfProcess() && Prompt.isPossible()) {
      confirm(preview, Prompt::confirms);
    }
  }

  static <E extends Exception> void confirm(Source<E> preview, Predicate<String> agrees) throws E {
    List<String> users = new ArrayList<>();
    try {
      preview.list(page -> page.forEach(change -> addDeletedUser((Map<?, ?>) change, users)));
    } catch (CommandFailure failure) {
      // The change itself can still work, for example without a grant for the preview.
      require(
          agrees.test(
              failure.getMessage()
                  + "\nThe preview failed, and this command can delete users. Try it anyway?"));
      return;
    }
    if (!users.isEmpty()) {
      String named = String.join(", ", users.subList(0, Math.min(users.size(), NAMED_MAX)));
      require(
          agrees.test(
              "This deletes "
                  + users.size()
                  + (users.size() == 1 ? " user: " : " users: ")
                  + named
                  + (users.size() > NAMED_MAX ? " and others" : "")
                  + ". Continue?"));
    }
  }

  private static void addDeletedUser(Map<?, ?> change, List<String> users) {
    if ("remove".equals(change.get("action")) && "user".equals(change.get("kind"))) {
      users.add(change.get("name") + " (" + change.get("realm") + ")");
    }
  }

  private static void require(boolean isConfirmed) {
    if (!isConfirmed) {
      throw new CommandFailure("starling: nothing was changed");
    }
  }
}
