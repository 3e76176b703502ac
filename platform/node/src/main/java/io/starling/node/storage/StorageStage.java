package io.starling.node.storage;

import io.starling.kit.http.CurrentSettings;
import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.OutboundSettings;
import io.starling.kit.report.Losses;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.CloseStack;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.DepartureFile;
import io.starling.node.host.Drill;
import io.starling.node.host.LocalDevelopment;
import io.starling.node.host.NodeException;
import io.starling.node.host.UnfinishedLoad;
import io.starling.security.model.Cidr;
import io.starling.store.Store;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * The first stage of a node: its data directory, and the realms and logins that are stored there.
 *
 * @param configuration without the realms, which belong to the {@link Administration}
 */
public record StorageStage(
    Configuration configuration,
    DataDirectory directory,
    NewDisk disk,
    Administration administration,
    CurrentSettings current,
    OutboundPolicy outbound,
    Logins logins,
    Losses losses,
    LocalData data) {

  private static final long FULL_BYTES = 1 << 20;

  /** Locks the data directory and loads the store. A drill gets no cluster or outbound access. */
  public static StorageStage open(EffectiveConfiguration effective, CloseStack stack) {
    Configuration written = effective.configuration();
    DataDirectory directory = DataDirectory.open(written.node().dataDir());
    stack.push(CloseStack.Layer.BASE, directory::close);
    Path path = directory.path();
    UnfinishedLoad.refuseIn(path);
    String instance = written.node().instance();
    if (instance != null && written.clusterListener() != null) {
      DepartureFile.prepareToJoin(path, instance);
    }

    boolean isDrill = Drill.isIn(path);
    Configuration used = isDrill ? written.withoutCluster() : written;
    CurrentSettings current = new CurrentSettings();
    OutboundPolicy outbound =
        isDrill ? OutboundPolicy.DEFAULT.closed(Drill.REASON) : outboundPolicy(effective, current);
    IssuerClient issuerClient = issuerClient(used, current, outbound);

    NewDisk disk = new NewDisk(path, used.clusterListener() != null);
    Administration administration = Administration.open(used, path, disk);
    stack.push(CloseStack.Layer.BASE, administration::close);
    if (used.clusterListener() != null && isUnused(administration)) {
      disk.foundUnused();
    }
    administration.bootstrap().keepTokenWhile(LocalDevelopment.of(effective, path));
    Logins logins = new Logins(used, administration, issuerClient);
    stack.push(CloseStack.Layer.BASE, issuerClient::close);
    stack.push(CloseStack.Layer.BASE, logins.authenticator()::close);

    Losses losses = LossReports.open(used.node().name(), administration);
    LocalData data = new LocalData();
    data.add("store", new StoreData(administration.store(), administration.masterRealm()));
    return new StorageStage(
        used.withoutRealms(),
        directory,
        disk,
        administration,
        current,
        outbound,
        logins,
        losses,
        data);
  }

  private static boolean isUnused(Administration administration) {
    return administration.directory().realms().stream()
        .allMatch(it -> it.uri().equals(administration.masterRealm()) && it.users().isEmpty());
  }

  /** Returns the policy for outbound connections. Development mode allows this machine. */
  private static OutboundPolicy outboundPolicy(
      EffectiveConfiguration effective, CurrentSettings current) {
    List<Cidr> local =
        effective.developmentMode()
            ? List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1"))
            : List.of();
    try {
      return OutboundPolicy.following(
              current, effective.configuration().outbound(), System.getenv())
          .allowing(() -> local);
    } catch (IllegalArgumentException e) {
      throw new NodeException("outbound: " + e.getMessage(), e);
    }
  }

  /** Returns the client that fetches the keys of token issuers. */
  private static IssuerClient issuerClient(
      Configuration configuration, CurrentSettings current, OutboundPolicy outbound) {
    Supplier<OutboundSettings> settings = current.follow(configuration.outbound());
    try {
      return new IssuerClient(
          outbound.restrictedWhile(() -> settings.get().restrictIssuers()),
          configuration.security().oauth2());
    } catch (IllegalArgumentException e) {
      throw new NodeException("security.oauth2.trust: " + e.getMessage(), e);
    }
  }

  public String nodeName() {
    return configuration.node().name();
  }

  public Path path() {
    return directory.path();
  }

  public Store store() {
    return administration.store();
  }

  public boolean hasRoom() {
    return !isDiskFull() && store().failure() == null;
  }

  /**
   * Returns whether a backup leaves the data disk its reserve, and a quarter more for the data that
   * keeps arriving. Two mounts can share a disk, so only more free space proves that the backup
   * folder is on another one.
   */
  public boolean hasRoomForBackup() {
    long needed = data.reserveBytes() + data.reserveBytes() / 4;
    return path().toFile().getUsableSpace() >= needed
        || administration.backups().folder().toFile().getUsableSpace() >= needed;
  }

  /** The store notices a full disk only when it writes. Some file systems report no size. */
  public boolean isDiskFull() {
    File folder = path().toFile();
    return store().shortage() != null
        || (folder.getUsableSpace() < FULL_BYTES && folder.getTotalSpace() > 4 * FULL_BYTES);
  }
}
