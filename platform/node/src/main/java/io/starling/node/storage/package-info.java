/** A node's data directory, store, realms and logins. */
@NullMarked
package io.starling.node.storage;

import org.jspecify.annotations.NullMarked;
