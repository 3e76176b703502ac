/** Describes an API as an OpenAPI document. */
@NullMarked
package io.starling.gateway.openapi;

import org.jspecify.annotations.NullMarked;
