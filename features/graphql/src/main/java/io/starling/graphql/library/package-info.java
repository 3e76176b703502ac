/** Everything that imports graphql-java. It is loaded with the first schema. */
@NullMarked
package io.starling.graphql.library;

import org.jspecify.annotations.NullMarked;
