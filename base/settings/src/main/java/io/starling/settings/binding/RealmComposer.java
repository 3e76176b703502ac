package io.starling.settings.binding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Composes documents of realms without their long lists, which are empty in them: their items are
 * handed over one by one, and forgotten. What has an anchor is kept, since an alias may follow.
 */
final class RealmComposer extends Composer {
  /** The lists of a realm that may be longer than memory. */
  static final Set<String> LISTS = Set.of("users", "groups", "sources", "grants");

  /** A place where no realm is. */
  private static final KeyPath KEPT = new KeyPath(List.of("&", "&", "&"));

  /** Gets what is in documents, in their order. */
  interface Listener {

    /** An item of a long list. */
    void item(KeyPath realm, String list, KeyPath place, Node item);

    /** The end of a mapping where a realm may be. */
    void end(KeyPath realm);
  }

  private final BoundedYaml.Bounded events;
  private final Listener listener;
  private final Deque<KeyPath> places = new ArrayDeque<>(List.of(KeyPath.ROOT));
  private String key = "";

  RealmComposer(LoadSettings settings, BoundedYaml.Bounded events, Listener listener) {
    super(settings, events);
    this.events = events;
    this.listener = listener;
  }

  @Override
  protected Node composeKeyNode(MappingNode mapping) {
    Node node = super.composeKeyNode(mapping);
    key = node instanceof ScalarNode scalar ? scalar.getValue() : "";
    return node;
  }

  @Override
  protected Node composeValueNode(MappingNode mapping) {
    return compose(mapping, places.element().child(key));
  }

  private Node compose(MappingNode parent, KeyPath place) {
    places.push(place);
    Node node = super.composeValueNode(parent);
    places.pop();
    return node;
  }

  @Override
  protected Node composeMappingNode(Optional<Anchor> anchor) {
    KeyPath place = places.element();
    if (!isRealm(place.segments())) {
      return super.composeMappingNode(anchor);
    }
    places.push(anchor.isPresent() ? KEPT : place);
    Node node = super.composeMappingNode(anchor);
    places.pop();
    listener.end(place);
    return node;
  }

  /** At the top, in a list there, or in the list {@code realms}. */
  private static boolean isRealm(List<String> place) {
    return switch (place.size()) {
      case 0 -> true;
      case 1 -> KeyPath.isItem(place.getFirst());
      case 2 -> place.getFirst().equals("realms") && KeyPath.isItem(place.getLast());
      default -> false;
    };
  }

  private static @Nullable KeyPath realmOf(KeyPath list) {
    List<String> place = list.segments();
    if (place.isEmpty() || !LISTS.contains(place.getLast())) {
      return null;
    }
    List<String> above = place.subList(0, place.size() - 1);
    return isRealm(above) ? new KeyPath(above) : null;
  }

  @Override
  protected SequenceNode composeSequenceNode(Optional<Anchor> anchor) {
    KeyPath place = places.element();
    if (anchor.isPresent() || place.segments().size() > 3) {
      return super.composeSequenceNode(anchor);
    }
    KeyPath realm = realmOf(place);
    Event start = events.next();
    List<Node> kept = new ArrayList<>();
    SequenceNode list =
        new SequenceNode(
            Tag.SEQ, true, kept, FlowStyle.AUTO, start.getStartMark(), start.getEndMark());
    MappingNode parent = new MappingNode(Tag.MAP, List.of(), FlowStyle.AUTO);
    for (int i = 0; !events.checkEvent(Event.ID.SequenceEnd); i++) {
      Node item = compose(parent, place.item(i));
      if (realm == null) {
        kept.add(item);
      } else {
        listener.item(realm, place.segments().getLast(), place.item(i), item);
        events.forget();
      }
    }
    events.next();
    return list;
  }
}
