package io.starling.client;

import java.util.List;
import java.util.Map;

/**
 * A chunk of arguments that follows the first message of a progressive call.
 *
 * @param args the positional arguments, may hold nulls
 * @param kwargs the keyword arguments, may hold null values
 * @param isLast whether this is the last chunk
 */
public record CallChunk(List<Object> args, Map<String, Object> kwargs, boolean isLast) {}
