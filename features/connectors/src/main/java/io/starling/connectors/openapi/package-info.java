/**
 * Converts an OpenAPI 3.0 or 3.1 description into a connector document.
 *
 * <p>Start here: {@link io.starling.connectors.openapi.OpenApiImport}.
 *
 * <p>Threads: one import belongs to one thread.
 */
@NullMarked
package io.starling.connectors.openapi;

import org.jspecify.annotations.NullMarked;
