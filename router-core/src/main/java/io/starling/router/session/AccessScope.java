package io.starling.router.session;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The decisions that a reauthorization concerns.
 *
 * @param authid null for all users
 * @param uri a topic, procedure or presence room; null for all
 */
record AccessScope(@Nullable String authid, @Nullable Uri uri) {}
