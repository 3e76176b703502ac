/**
 * How a feature reports lost messages and its status to operators, for the whole cluster.
 *
 * <p>Start here: {@link io.starling.kit.report.Losses}, {@link io.starling.kit.report.Status} and
 * {@link io.starling.kit.report.NodeAnswers}.
 *
 * <p>Threads: everything is safe for all.
 */
@NullMarked
package io.starling.kit.report;

import org.jspecify.annotations.NullMarked;
