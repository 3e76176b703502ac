package io.starling.kit.log;

import io.starling.store.log.JournalEntry;
import java.util.List;

/**
 * The entries with which a node's own sequence ends after a confirmation.
 *
 * @param lineage see {@link LocalLog#lineage}
 * @param last the number of the last confirmed entry
 * @param entries as they were encoded, without any redaction; none if they are not in memory, as
 *     after a start or a failed write
 */
public record ConfirmedBatch(long sequence, long lineage, long last, List<JournalEntry> entries) {}
