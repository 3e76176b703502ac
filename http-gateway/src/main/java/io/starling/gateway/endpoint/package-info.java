/**
 * What a path serves: how a request finds its {@link io.starling.gateway.endpoint.Endpoint}, and
 * how the endpoint's expressions become a call, a forwarded request or a response.
 */
@NullMarked
package io.starling.gateway.endpoint;

import org.jspecify.annotations.NullMarked;
