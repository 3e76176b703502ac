package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A client's procedure that decides the requests that a realm's grants neither allow nor deny.
 *
 * @param procedure is called with the session's details, the URI, the action and options
 * @param realm where it is registered; null for the session's realm
 * @param timeout positive; the request is refused when it expires
 */
public record DynamicAuthorizer(Uri procedure, @Nullable Uri realm, Duration timeout) {}
