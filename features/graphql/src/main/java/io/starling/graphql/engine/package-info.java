/** The boundary between the feature and graphql-java, which has its own class loader. */
@NullMarked
package io.starling.graphql.engine;

import org.jspecify.annotations.NullMarked;
