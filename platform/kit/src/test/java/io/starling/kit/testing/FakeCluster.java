package io.starling.kit.testing;

import io.starling.kit.ClusterNodes;
import io.starling.kit.MemberVersions;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import io.starling.security.authentication.LoginSecret;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The view of a node that starts alone. A test adds links and live nodes. */
public final class FakeCluster implements ClusterNodes {

  private final String name;
  private final List<Consumer<LiveNodes>> followers = new CopyOnWriteArrayList<>();
  private final MemberVersions versions = new MemberVersions();
  private volatile Set<String> live;

  public FakeCluster(String name) {
    this.name = name;
    this.live = Set.of(name);
  }

  /** Sets the members, which are all up. */
  public void setNodes(Set<String> names) {
    live = Set.copyOf(names);
    followers.forEach(follower -> follower.accept(LiveNodes.of(live)));
  }

  /** Reports a new link to a member that speaks some version of the cluster protocol. */
  public void link(String member, int protocol) {
    versions.linked(member, protocol);
  }

  @Override
  public String nodeName() {
    return name;
  }

  @Override
  public String zone() {
    return "";
  }

  @Override
  public ClusterIdentity identity() {
    return ClusterIdentity.of(LoginSecret.of(new byte[LoginSecret.BYTES]), 0);
  }

  @Override
  public Set<String> nodes() {
    return live;
  }

  @Override
  public Set<String> memberNames() {
    return live;
  }

  @Override
  public Set<String> awaitedMembers() {
    return live;
  }

  @Override
  public boolean hasAllChanges() {
    return true;
  }

  @Override
  public boolean hasDownMember() {
    return false;
  }

  @Override
  public ClusterContact clusterContact() {
    return ClusterContact.SETTLED;
  }

  @Override
  public boolean isFenced() {
    return false;
  }

  @Override
  public void followNodes(Consumer<LiveNodes> follower) {
    followers.add(follower);
    follower.accept(LiveNodes.of(live));
  }

  @Override
  public MemberVersions versions() {
    return versions;
  }
}
