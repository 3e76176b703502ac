/**
 * Runs the work of each document on one node of the cluster.
 *
 * <p>Start here: {@link io.starling.kit.job.JobRunner}.
 */
@NullMarked
package io.starling.kit.job;

import org.jspecify.annotations.NullMarked;
