package io.starling.kit;

import io.starling.administration.HistoryReader;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;

/** Reaches the other features of this node, without importing them. */
public interface OtherFeatures {

  /**
   * Returns the {@linkplain Feature#extensions extensions} of the features that are open. While a
   * feature is opened, these include all earlier {@linkplain FeatureProvider.Stage stages}.
   */
  Extensions extensions();

  /** Returns another feature of the caller's module. Call it only while the caller is opened. */
  Feature feature(Class<? extends FeatureProvider<?>> provider);

  /** Returns the readers of a realm's durable histories in all features, once they are open. */
  List<HistoryReader> historyReaders(Uri realm);

  /** Returns the {@linkplain Feature#savedPositions saved positions} of all features. */
  List<SavedPosition> savedPositions();

  /** Reports a new or edited reader, so that its losses are counted if it has no history. */
  void historyReadersChanged(Uri realm);

  /** Returns whether a document exists and is paused. A kind is a name such as {@code consumer}. */
  boolean isPaused(Uri realm, String kind, String id);

  /** Names a realm's documents, in all features, that call any of some procedures. */
  List<String> callersOf(Uri realm, Set<Uri> procedures);

  /**
   * Tells the documents that call some procedures, in all features, that this node now serves them
   * differently. See {@link io.starling.kit.document.DocumentHandler#calleeChanged}.
   */
  void calleesChanged(Uri realm, Set<Uri> procedures);
}
