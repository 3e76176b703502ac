/** HTTP syntax: request targets, media types and bodies. Independent of API specifications. */
@NullMarked
package io.starling.gateway.http;

import org.jspecify.annotations.NullMarked;
