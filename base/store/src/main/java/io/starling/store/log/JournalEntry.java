package io.starling.store.log;

/**
 * What a {@link Journal} keeps.
 *
 * @param id names it, and comes once
 * @param millis when it was made, in milliseconds since 1970
 * @param bytes its content
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record JournalEntry(long id, long millis, byte[] bytes) {}
