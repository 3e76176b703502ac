/**
 * The rules by which consumers, webhooks and tasks retry their jobs. A job is an event or a task.
 *
 * <p>Start here: {@link io.starling.kit.attempt.AttemptRules}.
 */
@NullMarked
package io.starling.kit.attempt;

import org.jspecify.annotations.NullMarked;
