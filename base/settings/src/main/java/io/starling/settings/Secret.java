package io.starling.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A password or another text that must not appear in a log, a message or {@code config show}.
 *
 * <p>In the file it is the text itself, or {@code {file: PATH}}, a file whose content it is,
 * without the line end.
 */
public final class Secret {
  private static final String HIDDEN = "(hidden)";

  private static final int FORMER_MAX = 8;

  private final String text;
  private final @Nullable Path file;

  /** The values that this one has replaced, the latest first. */
  private final List<String> former;

  private Secret(String text, @Nullable Path file, List<String> former) {
    this.former = former;
    this.text = text;
    this.file = file;
  }

  /** Returns the secret {@code text}. */
  public static Secret of(String text) {
    return new Secret(text, null, List.of());
  }

  /** Returns the secret {@code text}, which was read from {@code file}. */
  public static Secret from(Path file, String text) {
    return new Secret(text, file, List.of());
  }

  /** Returns the text itself, for the one place that needs it. */
  public String reveal() {
    return text;
  }

  /** Returns this secret as the successor of another, which a partner can still quote. */
  public Secret replacing(Secret old) {
    return new Secret(
        text,
        file,
        old.withFormer()
            .map(Secret::reveal)
            .filter(it -> !it.equals(text))
            .limit(FORMER_MAX)
            .toList());
  }

  /** Returns this value and the last few that it has replaced, to hide them all. */
  public Stream<Secret> withFormer() {
    return Stream.concat(Stream.of(text), former.stream()).map(Secret::of);
  }

  /** The file the secret was read from, or null. */
  public @Nullable Path file() {
    return file;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Secret secret && text.equals(secret.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** Never the text. */
  @Override
  public String toString() {
    return HIDDEN;
  }
}
