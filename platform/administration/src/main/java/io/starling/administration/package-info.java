/**
 * Administration over WAMP: the procedures {@code starling.*}, which read and change realms and
 * their objects while the router runs.
 *
 * <p>Start here: {@link io.starling.administration.AdminProcedures}.
 */
@NullMarked
package io.starling.administration;

import org.jspecify.annotations.NullMarked;
