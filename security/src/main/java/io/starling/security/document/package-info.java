/**
 * Realms and their objects as documents in Bondy's format: maps, lists, strings, numbers and
 * booleans. This package reads JSON and YAML files, the configuration and procedure arguments.
 *
 * <p>Start here: {@link io.starling.security.document.RealmDocuments}.
 */
@NullMarked
package io.starling.security.document;

import org.jspecify.annotations.NullMarked;
