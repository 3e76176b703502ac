package io.starling.openid.provider;

import io.starling.security.authentication.FairPool;
import io.starling.wamp.uri.Uri;
import java.util.function.Supplier;

/**
 * One provider document on this node.
 *
 * @param client created on first use, because that loads the library
 * @param requests runs the requests that wait for this provider. Addresses take turns
 */
public record RunningProvider(
    Uri realm,
    ProviderSettings settings,
    Supplier<ProviderClient> client,
    ProviderHealth health,
    FairPool requests) {}
