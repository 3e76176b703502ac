package io.starling.security.authorization;

import io.starling.security.model.Permission;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * A request to authorize.
 *
 * @param permission the name of a permission, such as {@link Permission#CALL}
 * @param uri a URI or a pattern
 * @param match {@link MatchPolicy#EXACT} for one URI; otherwise all matching URIs
 */
public record Question(String permission, Uri uri, MatchPolicy match) {}
