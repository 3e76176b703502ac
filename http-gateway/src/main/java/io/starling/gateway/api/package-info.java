/**
 * The HTTP API gateway: specifications map HTTP requests to WAMP actions.
 *
 * <pre>
 *   document --SpecificationReader--> Specification --PathTable--> Endpoint   when it is loaded
 *   request  --PathTable--> Endpoint --ApiRequest--> Action --> Reply --> response   per request
 * </pre>
 *
 * <p>Start here: {@link io.starling.gateway.api.HttpGateway}, the entry point; {@code
 * SpecificationReader}, which finds all errors at load time; {@code ApiRequest}, which serves one
 * request.
 *
 * <p>Threads: specifications are immutable. Requests never block an event loop.
 */
@NullMarked
package io.starling.gateway.api;

import org.jspecify.annotations.NullMarked;
