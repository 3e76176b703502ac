/** The protocol {@code graphql-transport-ws}, and subscriptions. */
@NullMarked
package io.starling.graphql.socket;

import org.jspecify.annotations.NullMarked;
