package io.starling.router.port;

import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a task: a call that the router makes in a user's name. The router checks its
 * permission only if it has a question, and neither queues nor repeats it. Cancel every call, even
 * after its last answer.
 *
 * @param realm one of the {@link ClusterNames}
 * @param caller as it was when the task started; the router looks up its present roles
 * @param options their attribute {@link TaskUris#DETAILS} reaches the callee
 * @param payload needs no release
 * @param question see {@link ServiceCall#authorizerQuestion}; null if a grant allowed the start
 * @param answers takes each RESULT or ERROR on an event loop, and must copy a payload to keep it
 * @param onRevoked runs on that loop if the call loses its permission, which interrupts the callee
 */
public record TaskCall(
    Uri realm,
    Principal caller,
    Uri procedure,
    CallOptions options,
    Payload payload,
    @Nullable Payload question,
    Consumer<Message> answers,
    Runnable onRevoked) {}
