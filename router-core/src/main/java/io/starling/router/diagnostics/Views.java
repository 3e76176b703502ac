package io.starling.router.diagnostics;

import io.starling.router.loop.Losses.Loss;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats messages and losses for administrators. */
final class Views {

  private Views() {}

  /** Formats a traced message. */
  static Map<String, @Nullable Object> of(Passage passage, long unixMillis) {
    Map<String, @Nullable Object> view =
        view(
            unixMillis,
            passage.realm(),
            passage.message().type(),
            passage.uri(),
            passage.from(),
            passage.to());
    Fate fate = passage.fate();
    if (fate.isLoss()) {
      view.put("outcome", "lost");
      explain(view, fate, passage.detail());
    } else if (passage.message() instanceof Error error) {
      view.put("outcome", "error");
      view.put("error", error.error().text());
      view.put("step", fate.label());
    } else {
      view.put("outcome", fate.label());
    }
    switch (passage.message()) {
      case Event event when event.publication() != 0 ->
          view.put("publication", event.publication());
      case Publish _ when passage.publication() != 0 ->
          view.put("publication", passage.publication());
      case Call call -> view.put("request", call.request());
      case Invocation invocation -> view.put("request", invocation.request());
      case Yield answer -> view.put("request", answer.request());
      case Result result -> view.put("request", result.request());
      case Error error -> view.put("request", error.request());
      default -> {}
    }
    return view;
  }

  /** Formats a loss, with its remedy. */
  static Map<String, @Nullable Object> of(Loss loss) {
    Map<String, @Nullable Object> view =
        view(loss.unixMillis(), loss.realm(), loss.type(), loss.uri(), loss.from(), loss.to());
    explain(view, loss.fate(), loss.detail());
    view.put("remedy", loss.fate().remedy());
    view.put("number", loss.number());
    if (loss.match() != MatchPolicy.EXACT) {
      view.put("match", loss.match().wireName());
    }
    if (loss.to().session() != 0) {
      view.put("to_session", loss.to().session());
      view.put("to_authid", loss.to().authid());
    }
    return view;
  }

  private static Map<String, @Nullable Object> view(
      long unixMillis, Uri realm, MessageType type, @Nullable Uri uri, Party from, Party to) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("time", unixMillis);
    view.put("realm", realm.text());
    view.put("type", type.name());
    view.put("uri", uri == null ? null : uri.text());
    view.put("from", from.equals(Party.UNKNOWN) ? null : from.toString());
    view.put("to", to.toString());
    return view;
  }

  private static void explain(Map<String, @Nullable Object> view, Fate fate, String detail) {
    view.put("cause", fate.label());
    view.put("text", detail.isEmpty() ? fate.text() : detail);
  }
}
