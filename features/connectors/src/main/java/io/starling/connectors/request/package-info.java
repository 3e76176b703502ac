/**
 * Turns the values of a call into an HTTP request, in the styles that OpenAPI defines. It does no
 * I/O.
 *
 * <p>Start here: {@link io.starling.connectors.request.RequestTemplate}.
 *
 * <p>Threads: immutable.
 */
@NullMarked
package io.starling.connectors.request;

import org.jspecify.annotations.NullMarked;
