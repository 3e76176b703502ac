package io.starling.kit.job;

import java.util.Map;

/**
 * The saved progress of a job.
 *
 * @param originMillis when the first job of this document started without a checkpoint. An empty
 *     node that runs the document before it reaches its cluster has a later origin
 */
record Checkpoint(long originMillis, Map<String, String> values) {}
