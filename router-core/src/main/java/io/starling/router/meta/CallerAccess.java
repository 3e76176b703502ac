package io.starling.router.meta;

import io.starling.router.port.Counter;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Inquiry;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a built-in procedure check its caller's permission for the URIs that it reads or changes.
 */
public final class CallerAccess {

  private CallerAccess() {}

  /** Continues if the caller is allowed a request, and otherwise refuses the call. */
  public static void require(
      Rules rules, MetaCall call, AccessRequest request, Consumer<Decision> then) {
    rules.authorize(
        call.caller(),
        Inquiry.of(
            request,
            call::memory,
            decision -> {
              Uri error = decision.refusal();
              if (error == null) {
                call.attempt(() -> then.accept(decision));
              } else {
                call.loop()
                    .count(
                        decision.isFailure()
                            ? Counter.AUTHORIZER_FAILURES
                            : Counter.NOT_AUTHORIZED);
                call.refuse(error, Decision.message(error, request.action(), request.uri()));
              }
            }));
  }

  /**
   * Like {@link #require}, for a slow read: if the caller is reauthorized before the result is
   * ready, the request is checked again.
   */
  public static void requireUntilAnswered(
      Rules rules, MetaCall call, AccessRequest request, Consumer<MetaCall> then) {
    require(
        rules,
        call,
        request,
        _ -> {
          long asOf = rules.reauthorizations(call.caller());
          then.accept(
              call.answeredTo(
                  new MetaCall.Answers() {
                    @Override
                    public void result(Payload payload) {
                      if (asOf == rules.reauthorizations(call.caller())) {
                        call.result(payload);
                      } else {
                        Payload kept = payload.onHeap();
                        require(rules, call, request, _ -> call.result(kept));
                      }
                    }

                    @Override
                    public void error(Uri error, Payload payload) {
                      call.refuse(error, payload);
                    }

                    @Override
                    public void onEnd(Runnable action) {
                      call.onEnd(action);
                    }
                  }));
        });
  }

  /**
   * Continues with the items that the caller is allowed. If the authorizer fails, the call fails
   * too, because a shorter list would look complete.
   */
  public static <T> void filter(
      Rules rules,
      MetaCall call,
      List<T> items,
      Function<T, AccessRequest> requests,
      Consumer<List<T>> then) {
    select(rules, call, items, requests, Long.MAX_VALUE, Decision::isFailure, then);
  }

  /**
   * Like {@link #filter}, for the first items of a catalog. Many authorizers raise an error for a
   * URI that they do not know, so that only omits the item.
   */
  public static <T> void browse(
      Rules rules,
      MetaCall call,
      List<T> items,
      Function<T, AccessRequest> requests,
      long limit,
      Consumer<List<T>> then) {
    select(
        rules, call, items, requests, limit, it -> it.isFailure() && !it.isInvalidAnswer(), then);
  }

  private static <T> void select(
      Rules rules,
      MetaCall call,
      List<T> items,
      Function<T, AccessRequest> requests,
      long limit,
      Predicate<Decision> failsCall,
      Consumer<List<T>> then) {
    rules.authorize(
        call.caller(),
        new Inquiry() {
          private final List<T> allowed = new ArrayList<>();
          private @Nullable Uri failure;

          @Override
          public long memory() {
            return call.memory();
          }

          @Override
          public int size() {
            return items.size();
          }

          @Override
          public AccessRequest request(int index) {
            return requests.apply(items.get(index));
          }

          @Override
          public boolean decided(int index, Decision decision) {
            if (decision.refusal() == null) {
              allowed.add(items.get(index));
            } else if (failsCall.test(decision)) {
              failure = decision.refusal();
            }
            return failure == null && allowed.size() < limit;
          }

          @Override
          public void ended() {
            if (failure == null) {
              call.attempt(() -> then.accept(allowed));
            } else {
              call.loop().count(Counter.AUTHORIZER_FAILURES);
              call.refuse(failure, "your permissions cannot be checked now; try again later");
            }
          }
        });
  }
}
