/**
 * The audit log: tamper-evident files that record who changed what.
 *
 * <p>Start here: {@link io.starling.administration.audit.AuditLog}.
 */
@NullMarked
package io.starling.administration.audit;

import org.jspecify.annotations.NullMarked;
