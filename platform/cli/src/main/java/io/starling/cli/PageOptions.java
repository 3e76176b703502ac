package io.starling.cli;

import io.starling.administration.Pages;
import io.starling.documents.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The paging options of list commands. */
public final class PageOptions {
  @Option(names = "--limit", paramLabel = "N", description = "Lists at most N entries.")
  private @Nullable Long limit;

  @Option(
      names = "--after",
      paramLabel = "NAME",
      description = "Continues a list after this name, or as the previous page suggested.")
  private @Nullable String after;

  /** Called by picocli. */
  public PageOptions() {}

  /** Returns the maximum number of objects. */
  public long limit() {
    return limit == null ? Long.MAX_VALUE : limit;
  }

  /** Returns the keyword arguments for a list of objects with names. */
  public Map<String, Object> kwargs() {
    return AdminOptions.given(
        "limit", limit, "after", after == null ? null : Json.readObjectOrText(after));
  }

  /** Returns the keywords of a single call, whose result then says whether more entries follow. */
  public Map<String, Object> onePage() {
    return paged(kwargs());
  }

  /** Like {@link #onePage}, for objects with numeric ids. */
  public Map<String, Object> onePageOfIds() {
    return paged(idKwargs());
  }

  private static Map<String, Object> paged(Map<String, Object> kwargs) {
    kwargs.put(Pages.PAGED, true);
    return kwargs;
  }

  /** Prints how to get the next page, if there is one. */
  public static void suggest(Terminal terminal, @Nullable Object next) {
    if (next != null) {
      String text = next instanceof Map ? Json.write(next) : next.toString();
      terminal.complain(
          "starling: more entries follow; continue with --after='"
              + text.replace("'", "'\\''")
              + "'");
    }
  }

  /**
   * Returns the requested page of rows that a command has assembled, and suggests the next page.
   */
  public <R extends Map<String, ?>> List<R> cut(List<R> rows, String key, Terminal terminal) {
    if (limit() < 1) {
      throw new CommandFailure("starling: --limit: expected a positive number");
    }
    Function<R, String> name = row -> String.valueOf(row.get(key));
    String start = after == null ? "" : after;
    List<R> rest =
        rows.stream()
            .filter(row -> name.apply(row).compareTo(start) > 0)
            .sorted(Comparator.comparing(name))
            .toList();
    List<R> page = rest.stream().limit(limit()).toList();
    suggest(terminal, page.size() < rest.size() ? name.apply(page.getLast()) : null);
    return page;
  }

  /** Like {@code kwargs}, for objects with numeric ids. */
  public Map<String, Object> idKwargs() {
    return AdminOptions.given("limit", limit, "after", after == null ? null : id(after));
  }

  private static long id(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new CommandFailure("starling: --after: expected a number, found '" + text + "'");
    }
  }
}
