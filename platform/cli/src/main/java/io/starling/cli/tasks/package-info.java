/** The commands for tasks. */
@NullMarked
package io.starling.cli.tasks;

import org.jspecify.annotations.NullMarked;
