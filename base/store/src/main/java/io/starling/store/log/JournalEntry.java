package io.starling.store.log;

/**
 * An entry of a {@link Journal}.
 *
 * @param id unique within the journal
 * @param millis its creation time in epoch milliseconds
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record JournalEntry(long id, long millis, byte[] bytes) {}
