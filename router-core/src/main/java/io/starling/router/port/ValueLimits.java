package io.starling.router.port;

import io.starling.settings.Key;

/**
 * Memory limits for the requests that the node parses itself. Parsed objects take many times their
 * encoded size.
 *
 * @param size for all requests together, in bytes
 * @param requestSize for one request, in bytes
 * @param budget the size of the {@link MemoryBudget}, which includes the requests, in bytes
 */
public record ValueLimits(
    @Key(
            name = "values-size",
            bytes = true,
            fallback = "0",
            min = "1MiB",
            max = "1024GiB",
            zero = "a quarter of the heap",
            doc =
                "Memory for parsed HTTP requests, responses and administration calls,"
                    + " such as the objects in a JSON body.")
        long size,
    @Key(
            name = "values-per-request",
            bytes = true,
            fallback = "0",
            min = "64KiB",
            max = "1024GiB",
            zero = "an eighth of the heap",
            doc =
                "Memory for parsing one request. Parsed JSON typically needs 10 times its"
                    + " encoded size.")
        long requestSize,
    @Key(
            name = "memory-budget",
            bytes = true,
            fallback = "0",
            min = "16MiB",
            max = "1024GiB",
            zero = "three eighths of the heap",
            doc =
                "Memory for data that the node holds outside sessions, such as in-memory histories"
                    + " and the events that consumers and bridges have read. One realm can use up"
                    + " to half of it.")
        long budget) {

  /** The defaults for the heap of this process. */
  public static final ValueLimits DEFAULT = new ValueLimits(0, 0).ofHeap();

  /** Creates limits with the default budget. */
  public ValueLimits(long size, long requestSize) {
    this(size, requestSize, 0);
  }

  /** Returns a copy in which each zero is replaced by its default share of the heap. */
  public ValueLimits ofHeap() {
    long heap = Runtime.getRuntime().maxMemory();
    long requests = size == 0 ? heap / 4 : size;
    return new ValueLimits(
        requests,
        requestSize == 0 ? heap / 8 : requestSize,
        // The default budget never undercuts a larger values-size.
        budget == 0 ? Math.max(heap / 8 * 3, requests) : budget);
  }
}
