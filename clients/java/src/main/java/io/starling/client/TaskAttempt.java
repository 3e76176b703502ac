package io.starling.client;

import java.util.Optional;

/**
 * The task that a worker is running.
 *
 * @param attempt counted from 1
 * @param checkpoint the last checkpoint that an earlier attempt has saved, as a plain value
 */
public record TaskAttempt(String id, int attempt, Optional<Object> checkpoint) {}
