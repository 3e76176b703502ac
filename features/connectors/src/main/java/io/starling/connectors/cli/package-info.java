/**
 * The commands {@code starling connector} and {@code starling webhook}.
 *
 * <p>Start here: {@link io.starling.connectors.cli.ConnectorCommand}.
 *
 * <p>Threads: one.
 */
@NullMarked
package io.starling.connectors.cli;

import org.jspecify.annotations.NullMarked;
