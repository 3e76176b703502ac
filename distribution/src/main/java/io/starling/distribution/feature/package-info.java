/** The settings of the features that {@link java.util.ServiceLoader} finds. */
@NullMarked
package io.starling.distribution.feature;

import org.jspecify.annotations.NullMarked;
