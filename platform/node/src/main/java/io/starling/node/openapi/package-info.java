/** The OpenAPI description of the admin API, derived from the procedures' declarations. */
@NullMarked
package io.starling.node.openapi;

import org.jspecify.annotations.NullMarked;
