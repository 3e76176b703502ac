/**
 * Authorization: compiles grants for fast decisions, and explains those decisions.
 *
 * <p>Start here: {@link io.starling.security.authorization.Policy}.
 *
 * <p>Threads: values are immutable and safe for all.
 */
@NullMarked
package io.starling.security.authorization;

import org.jspecify.annotations.NullMarked;
