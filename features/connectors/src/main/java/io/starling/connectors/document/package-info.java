/**
 * Connector documents and their parser.
 *
 * <p>Start here: {@link io.starling.connectors.document.ConnectorKind}.
 *
 * <p>Threads: parsed documents are immutable.
 */
@NullMarked
package io.starling.connectors.document;

import org.jspecify.annotations.NullMarked;
