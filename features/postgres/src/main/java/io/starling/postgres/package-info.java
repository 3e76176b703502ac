/**
 * The PostgreSQL outbox. A {@link io.starling.postgres.Relay} reads a batch from its {@link
 * io.starling.postgres.Table}, publishes it, and deletes it in the same transaction. The table is
 * the only state.
 */
@NullMarked
package io.starling.postgres;

import org.jspecify.annotations.NullMarked;
