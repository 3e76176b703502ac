package io.starling.mqtt.persistent;

import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes for traces what the queues of groups and offline sessions did with a publication. The
 * router reports on connected sessions.
 *
 * @param targets the sorted ids of the queues that took it
 */
@SuppressWarnings("ArrayRecordComponent") // It is neither compared nor kept.
record QueuePassages(SessionTable table, Uri realm, Publication publication, long[] targets) {

  List<Passage> all() {
    SessionTable.RealmSessions sessions = table.realms().get(publication.realm());
    Set<Long> ids = new TreeSet<>();
    if (sessions != null) {
      sessions.routes().match(publication.message().topic().uri(), (id, _) -> ids.add(id));
    }
    return ids.stream().flatMap(this::ofQueue).toList();
  }

  private Stream<Passage> ofQueue(long id) {
    Group group = table.group(id);
    if (group != null) {
      Party party = Party.ofQueue("MQTT group " + group.subscription().filter(), "");
      return passage(id, group.owner(), party, publication.isForGroups());
    }
    SessionRecord session = Objects.requireNonNull(table.mailbox(id).record());
    Owner owner = session.owner();
    Party party =
        Party.ofQueue(
            "offline MQTT client " + owner.clientId(),
            Objects.requireNonNullElse(owner.user(), ""));
    return session.state() == SessionRecord.State.ONLINE
        ? Stream.empty()
        : passage(id, owner, party, publication.isFor(session));
  }

  /** The routes also have the queues of a deleted realm of the same name, which stay hidden. */
  private Stream<Passage> passage(long id, Owner owner, Party to, boolean isListed) {
    if (owner.incarnation() != publication.incarnation()
        || (isListed && Arrays.binarySearch(targets, id) < 0)) {
      return Stream.empty();
    }
    Fate fate = isListed ? Fate.QUEUED : Fate.NOT_LISTED;
    Uri topic = publication.message().topic().uri();
    MqttPayload payload = new MqttPayload(publication.message());
    return Stream.of(Passage.ofStored(realm, topic, publication.id(), payload, to, fate));
  }
}
