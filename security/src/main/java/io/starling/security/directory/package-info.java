/**
 * This node's realms and their content, in memory. Reads are lock-free, and writes happen one at a
 * time.
 *
 * <p>Start here: {@link io.starling.security.directory.SecurityDirectory}, {@link
 * io.starling.security.directory.Realm}.
 */
@NullMarked
package io.starling.security.directory;

import org.jspecify.annotations.NullMarked;
