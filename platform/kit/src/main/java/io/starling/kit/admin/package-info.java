/**
 * The HTTP administration API. Each request calls a procedure in a session that was opened with the
 * request's credentials, so there is only one authorization path.
 *
 * <p>Start here: {@link io.starling.kit.admin.AdminApi}. The paths are declared with the
 * procedures, in {@link io.starling.administration.AdminProcedure}.
 *
 * <p>Threads: each request is served on a virtual thread, which blocks; a session lives on an event
 * loop.
 */
@NullMarked
package io.starling.kit.admin;

import org.jspecify.annotations.NullMarked;
