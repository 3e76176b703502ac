package io.starling.graphql.execution;

import io.starling.graphql.engine.QueryLimits;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.session.Door;
import java.time.Duration;

/**
 * The services and limits that a node's schemas share.
 *
 * @param door provides the users' sessions
 * @param requestSize the largest request body or WebSocket message, in bytes
 * @param subscriptions the maximum number of open operations on one WebSocket
 */
public record Gateway(
    RealmStore realms,
    Messaging messaging,
    Door door,
    QueryLimits limits,
    int requestSize,
    int subscriptions,
    Duration callTimeout,
    OperationCache operations,
    SharedPayloads payloads) {}
