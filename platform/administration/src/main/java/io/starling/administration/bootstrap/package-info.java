/**
 * What a node begins with: the realms that its configuration declares, and how the first
 * administrator gets in.
 *
 * <p>Start here: {@link io.starling.administration.bootstrap.DeclaredRealms}, {@link
 * io.starling.administration.bootstrap.Bootstrap}.
 */
@NullMarked
package io.starling.administration.bootstrap;

import org.jspecify.annotations.NullMarked;
