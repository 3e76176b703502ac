/**
 * Serves static files over HTTP.
 *
 * <p>Start here: {@link io.starling.kit.files.FileDirectory}.
 *
 * <p>Threads: everything is safe for all; files are read on threads that may block.
 */
@NullMarked
package io.starling.kit.files;

import org.jspecify.annotations.NullMarked;
