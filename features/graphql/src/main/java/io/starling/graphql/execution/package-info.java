/** Executes operations in a user's session, within the limits of time and memory. */
@NullMarked
package io.starling.graphql.execution;

import org.jspecify.annotations.NullMarked;
