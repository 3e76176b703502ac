package io.starling.bridge.crossing;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An event whose answer a test controls. If it is lost, it adds the reason to {@code losses}. */
record FakeEvent(CompletableFuture<?> answer, List<String> losses) implements EventSender.Item {

  @Override
  public CompletableFuture<?> publish(long chain) {
    return answer;
  }

  @Override
  public String topic() {
    return "com.news";
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public boolean travelsAlone() {
    return false;
  }

  @Override
  public void accepted() {}

  @Override
  public boolean retries(Refusal refusal) {
    return !refusal.isPoison();
  }

  @Override
  public void lost(Refusal refusal) {
    losses.add(refusal.text());
  }

  @Override
  public void skipped(String refusal) {}

  @Override
  public void abandoned() {}

  @Override
  public String describe() {
    return "an event";
  }
}
