package io.starling.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task as its follower sees it.
 *
 * @param state it is {@code RUNNING} until a finished task's last output has arrived
 * @param output all progressive results so far; it becomes shorter when a new attempt discards some
 * @param kept the number of leading items that are unchanged since the previous update
 */
public record TaskUpdate<P extends @Nullable Object>(
    TaskState state, int attempt, List<P> output, int kept) {}
