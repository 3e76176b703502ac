/** The GraphQL feature: its settings, stored schemas, commands and HTTP endpoint. */
@NullMarked
package io.starling.graphql;

import org.jspecify.annotations.NullMarked;
