/**
 * OpenID providers: their documents, the requests to them, and the grants that they issue.
 *
 * <p>Start here: {@link io.starling.openid.provider.ProviderClient}.
 */
@NullMarked
package io.starling.openid.provider;

import org.jspecify.annotations.NullMarked;
