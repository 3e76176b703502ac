/** The configured limits on the resources that clients can use. */
@NullMarked
package io.starling.transport.limits;

import org.jspecify.annotations.NullMarked;
