/** The code that uses JDBC. It is loaded only if a connection is configured. */
@NullMarked
package io.starling.postgres.library;

import org.jspecify.annotations.NullMarked;
