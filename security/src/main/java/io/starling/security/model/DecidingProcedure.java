package io.starling.security.model;

import io.starling.wamp.uri.Uri;

/**
 * A procedure that decides access: a dynamic authenticator or authorizer.
 *
 * @param realm where it is registered, which can differ from the realm that names it
 */
public record DecidingProcedure(Uri realm, Uri uri) {}
