/**
 * Reads and checks API specifications, and builds their endpoints.
 *
 * <p>Start here: {@link io.starling.gateway.specification.SpecificationReader}.
 */
@NullMarked
package io.starling.gateway.specification;

import org.jspecify.annotations.NullMarked;
