/** Restores the store and the data of all features from a backup, without a running node. */
@NullMarked
package io.starling.distribution.backup;

import org.jspecify.annotations.NullMarked;
