/**
 * Encryption at rest.
 *
 * <p>Start here: {@link io.starling.security.sealing.KeyRing}, {@link
 * io.starling.security.sealing.SealingCodec} for the store, {@link
 * io.starling.security.sealing.JournalSealing} for journals.
 */
@NullMarked
package io.starling.security.sealing;

import org.jspecify.annotations.NullMarked;
