package io.starling.security.durable;

import io.starling.router.heap.NodeMemory;
import io.starling.router.port.HistoryList;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.TopicPattern;
import io.starling.security.directory.Change;
import io.starling.security.directory.Changer;
import io.starling.security.directory.Changes;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.OpenTrust;
import io.starling.security.document.PasswordMaker;
import io.starling.security.model.RealmContent;
import io.starling.security.model.User;
import io.starling.security.password.KnownPasswords;
import io.starling.security.token.BuiltMemory;
import io.starling.security.token.SecretStore;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreException;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes a directory that follows a store. A change edits a draft, and its edits become one
 * transaction. Once that is on disk, the directory applies it like another node's write.
 *
 * <pre>{@code
 * SecurityDirectory directory = new SecurityDirectory();
 * DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
 * durable.declare(RealmDocuments.read(documents, durable.passwords(maker)).realms());
 * durable.run(draft -> draft.putUser(realm, user));
 * }</pre>
 *
 * <p>A change has no effect before it is on disk. If it cannot be stored, {@link #call} throws a
 * {@link StoreException} and nothing changes.
 *
 * <p>Threads: safe for all; changes happen one at a time. No other code may write to the directory.
 */
public final class DurableDirectory implements Changes {

  private static final Logger LOG = LoggerFactory.getLogger(DurableDirectory.class);

  private final Store store;
  private final SecurityDirectory directory;
  private final SecurityDirectory.Following following;
  private final Follower follower;
  private final AbandonedRealms abandoned;
  private final HeldEdits heldEdits;
  private final MergeRepairs repairs = new MergeRepairs(this);
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<Key> transientUsers = ConcurrentHashMap.newKeySet();
  private final List<BiConsumer<Change, SecretStore.Writing>> consequences =
      new CopyOnWriteArrayList<>();

  private volatile HistoryCreation onNewHistory = (_, _, _) -> {};
  private volatile @Nullable StoreQuota quota;
  private volatile BuiltMemory builtMemory = BuiltMemory.UNLIMITED;
  private volatile LongSupplier clockLeadMillis = () -> 0;
  private volatile boolean declaresProvisionally;

  /** The running change, or null. Guarded by the lock. */
  private @Nullable Present present;

  /** Takes part in the change that makes a history durable for the first time. */
  @FunctionalInterface
  public interface HistoryCreation {
    /** Adds entries to that change. It must not block. */
    void record(Uri realm, TopicPattern history, SecretStore.Writing writing);
  }

  private record Present(SecurityDirectory draft, Proposal proposal) {}

  private DurableDirectory(Store store, SecurityDirectory directory) {
    this.store = store;
    this.directory = directory;
    this.following = directory.follow();
    this.abandoned = new AbandonedRealms(store);
    this.heldEdits = new HeldEdits(this, store, directory);
    this.follower =
        new Follower(store, directory, following, this::isKept, this::follows, repairs::remove);
  }

  /**
   * Loads a directory from a store, and keeps it up to date.
   *
   * @param directory must be empty
   * @param routing the routing settings of a realm whose entry has none
   * @throws io.starling.security.document.DocumentException if this version cannot read the store's
   *     data
   */
  public static DurableDirectory open(
      Store store, SecurityDirectory directory, Function<Uri, RealmSettings> routing) {
    Migration.run(store, routing);
    DurableDirectory made = new DurableDirectory(store, directory);
    made.follower.start();
    new RevocationWatch(store, made.repairs::revoke).start();
    store.listen(
        commit -> OverruledDenials.in(commit, store.view()).forEach(made.repairs::restore));
    return made;
  }

  /** Sets the source of how far the fastest clock in the cluster is ahead of this node's. */
  public void followClocks(LongSupplier leadMillis) {
    clockLeadMillis = leadMillis;
  }

  /**
   * Refuses later changes that exceed the limits with {@link QuotaExceeded}, and makes the store
   * one of a node's memory pools. Call it once.
   */
  public StoreQuota limit(StoreLimits limits, NodeMemory node) {
    StoreQuota enforced = new StoreQuota(store, limits, node);
    quota = enforced;
    builtMemory = new BuiltQuota(node.documents());
    return enforced;
  }

  BuiltMemory builtMemory() {
    return builtMemory;
  }

  // ---------------------------------------------------------------------------- declarations

  /**
   * Applies the configured realms to the store. An object whose declaration is unchanged since the
   * last start keeps its run-time changes, even a removal. A new or changed declaration overwrites
   * the object, and a removed one deletes it. Realms are never removed; see {@link
   * AbandonedRealms}. An edit that may discard events is only noted; see {@link HeldEdits}. An edit
   * that another node has already applied changes nothing.
   *
   * @param realms in dependency order
   * @return the realms that are no longer declared
   */
  public List<Uri> declare(Collection<RealmContent> realms) {
    Declarations declarations = new Declarations(this, store, abandoned);
    declarations.apply(realms.stream().map(it -> OpenTrust.withoutNew(it, directory)).toList());
    List<Uri> undeclared = declarations.abandoned(realms, directory);
    undeclared.forEach(declarations::abandon);
    return undeclared;
  }

  /** Returns the edits of histories that {@link #declare} has not applied. */
  public HeldEdits heldEdits() {
    return heldEdits;
  }

  /** Makes newly declared objects lose to any namesake, until {@link #confirmDeclarations}. */
  public void declareProvisionally() {
    declaresProvisionally = true;
  }

  boolean declaresProvisionally() {
    return declaresProvisionally;
  }

  /** Makes all provisional objects ordinary, including those of other nodes and earlier starts. */
  public void confirmDeclarations() {
    lock.lock();
    try {
      boolean hasWithheldNotes = declaresProvisionally;
      declaresProvisionally = false;
      ProvisionalObjects.confirm(store);
      if (hasWithheldNotes) {
        new Declarations(this, store, abandoned).shareWithheldNotes();
      }
    } catch (CompletionException | StoreException e) {
      LOG.atWarn()
          .addKeyValue("error", reasonOf(e).getMessage())
          .log(
              "the configured realms cannot be saved; free some disk space, then restart the node");
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns a password hasher for the configured realms. A password that is unchanged since the
   * last start keeps its records, so that it does not count as an edit.
   *
   * @param maker hashes new passwords
   */
  public PasswordMaker passwords(PasswordMaker maker) {
    return new KnownPasswords(
        (realm, username) ->
            PastDeclarations.passwords(
                store, PastDeclarations.own(EntryForms.userKey(realm, username))),
        new KnownPasswords(
            (realm, username) ->
                PastDeclarations.passwords(
                    store, PastDeclarations.edit(EntryForms.userKey(realm, username))),
            maker));
  }

  /** Returns whether a group exists that no configuration has declared. */
  public boolean isUndeclared(Uri realm, String group) {
    Key key = EntryForms.groupKey(realm, group);
    return store.get(key) != null
        && store.get(PastDeclarations.own(key)) == null
        && store.get(PastDeclarations.edit(key)) == null;
  }

  // ---------------------------------------------------------------------------- changes

  /**
   * {@inheritDoc}
   *
   * <p>A nested call on the same thread joins the outer change's transaction.
   */
  @Override
  public <T extends @Nullable Object> T call(Function<SecurityDirectory, T> change) {
    return call((draft, proposal) -> change.apply(draft));
  }

  /** Applies a change that also writes entries outside the directory. */
  <T extends @Nullable Object> T call(BiFunction<SecurityDirectory, Proposal, T> change) {
    lock.lock();
    try {
      Present outer = present;
      if (outer != null) {
        return change.apply(outer.draft, outer.proposal);
      }
      StoreException failure = store.failure();
      if (failure != null) {
        throw failure;
      }
      while (true) {
        Proposal proposal = new Proposal(seen(), directory, this::isKept);
        T result = propose(proposal, change);
        if (isCarriedOut(proposal)) {
          proposal.unkept().forEach(following::take);
          proposal.committed();
          return result;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private <T extends @Nullable Object> T propose(
      Proposal proposal, BiFunction<SecurityDirectory, Proposal, T> change) {
    SecurityDirectory draft = following.draft(proposal);
    draft.onChange(made -> follows(made, proposal));
    draft.onChange(made -> recordRemovedHistories(made, draft, proposal));
    draft.onChange(made -> recordNewHistories(made, draft, proposal));
    draft.onChange(made -> cancelHeldEdits(made, draft, proposal));
    draft.onChange(made -> abandoned.changed(made, draft, proposal));
    present = new Present(draft, proposal);
    try {
      T result = change.apply(draft, proposal);
      StoreQuota enforced = quota;
      if (enforced != null && Changer.present() != null && proposal.changesDefinitions()) {
        enforced.checkCounts(directory, draft);
      }
      return result;
    } finally {
      present = null;
    }
  }

  @Override
  public void checkRoom(
      SecurityDirectory base, Map<String, Long> growth, Consumer<SecurityDirectory> change) {
    checkRoom(base, growth, (draft, _) -> change.accept(draft));
  }

  void checkRoom(Map<String, Long> growth, Consumer<SecretStore.Writing> change) {
    checkRoom(directory, growth, (_, writing) -> change.accept(writing));
  }

  private void checkRoom(
      SecurityDirectory base,
      Map<String, Long> growth,
      BiConsumer<SecurityDirectory, SecretStore.Writing> change) {
    StoreQuota enforced = quota;
    if (enforced == null) {
      return;
    }
    Proposal proposal = new Proposal(store.view(), base, this::isKept);
    SecurityDirectory draft = base.draft(proposal);
    change.accept(draft, proposal);
    if (proposal.changesDefinitions()) {
      enforced.checkCounts(base, draft);
    }
    enforced.checkAfter(growth, proposal, proposal.transaction());
  }

  /** Commits a proposal. Returns false after a conflict with another node's change. */
  private boolean isCarriedOut(Proposal proposal) {
    if (proposal.isEmpty()) {
      return true;
    }
    Transaction transaction = proposal.transaction();
    StoreQuota enforced = quota;
    if (enforced != null) {
      enforced.check(proposal, transaction, Changer.present() != null);
    }
    follower.expect(Changer.present());
    try {
      store.commit(transaction).join();
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof StoreException.Conflict) {
        return false;
      }
      throw reasonOf(e);
    } finally {
      follower.expect(null);
    }
  }

  private View seen() {
    try {
      return follower.caughtUp();
    } catch (CompletionException e) {
      throw reasonOf(e);
    }
  }

  private static RuntimeException reasonOf(RuntimeException e) {
    return e.getCause() instanceof StoreException failure ? failure : e;
  }

  private void follows(Change change, SecretStore.Writing writing) {
    if (change instanceof Change.UserChanged user
        && user.after() == null
        && keeps(user.realm(), user.username())) {
      writing.put(DeletedUsers.record(user.realm(), user.username(), clockLeadMillis.getAsLong()));
    }
    consequences.forEach(each -> each.accept(change, writing));
    if (change instanceof Change.UserChanged user && changesHolder(user)) {
      directory
          .relyingOn(user.realm(), user.username())
          .forEach(realm -> followSignOn(realm, user, writing));
    }
  }

  /** A first creation does not count, because every node with an empty disk can repeat it. */
  private boolean changesHolder(Change.UserChanged user) {
    return user.after() == null
        || (user.before() == null
            && DeletedUsers.deletedMillis(store.view(), user.realm(), user.username()) > 0);
  }

  /** The realm keeps its user's entry, but all that the person owned ends as for a local user. */
  private void followSignOn(Realm realm, Change.UserChanged keeper, SecretStore.Writing writing) {
    String name = keeper.username();
    writing.putUnmetered(
        DeletedUsers.lastingRecord(realm.uri(), name, clockLeadMillis.getAsLong()));
    Change local =
        keeper.after() == null
            ? new Change.UserChanged(realm.uri(), name, realm.user(name), null, false)
            : new Change.UserChanged(realm.uri(), name, null, realm.user(name), false);
    consequences.forEach(each -> each.accept(local, writing));
  }

  private void recordRemovedHistories(
      Change change, SecurityDirectory draft, SecretStore.Writing writing) {
    if (change instanceof Change.DefinitionChanged(Uri realm)) {
      HistoryRemovals.records(
              realm,
              histories(directory, realm),
              histories(draft, realm),
              clockLeadMillis.getAsLong())
          .forEach(writing::put);
    }
  }

  /** A history that was removed earlier is not new, because its files may still exist. */
  private void recordNewHistories(Change change, SecurityDirectory draft, Proposal proposal) {
    if (change instanceof Change.DefinitionChanged || change instanceof Change.RealmAdded) {
      Uri realm = change.realm();
      histories(draft, realm).changesSince(histories(directory, realm)).stream()
          .filter(HistoryList.Change::beginsDurable)
          .map(it -> Objects.requireNonNull(it.after()))
          .filter(it -> !HistoryRemovals.isIn(proposal.seen(), realm, it))
          .forEach(it -> onNewHistory.record(realm, it, proposal));
    }
  }

  private void cancelHeldEdits(Change change, SecurityDirectory draft, Proposal proposal) {
    if (change instanceof Change.DefinitionChanged || change instanceof Change.RealmRemoved) {
      Uri realm = change.realm();
      histories(draft, realm)
          .changesSince(histories(directory, realm))
          .forEach(history -> heldEdits.cancel(realm, history.name(), proposal));
    }
  }

  /** Sets what is stored together with each history that this node creates. */
  public void alongWithNewHistories(HistoryCreation creation) {
    onNewHistory = creation;
  }

  private static HistoryList histories(SecurityDirectory in, Uri uri) {
    Realm realm = in.realm(uri);
    return realm == null ? HistoryList.EMPTY : realm.definition().histories();
  }

  /** Registers a callback that adds dependent writes to each change. */
  void alongWith(BiConsumer<Change, SecretStore.Writing> consequence) {
    consequences.add(consequence);
  }

  Follower follower() {
    return follower;
  }

  @Override
  public void deleteEvents(Uri realm, MatchPolicy match, Uri history, String counted, String end) {
    call(
        (_, proposal) -> {
          proposal.markAsDeletion();
          SecretStore.Entry next =
              HistoryGeneration.next(store, realm, match, history, counted, end);
          proposal.put(next);
          proposal.remove(realm, HistoryGeneration.ABANDONED_LETTERS, next.id());
          return true;
        });
  }

  @Override
  public void recordClearing(Uri realm, String history, String position) {
    call(
        (_, proposal) -> {
          proposal.markAsDeletion();
          proposal.put(
              new SecretStore.Entry(realm, HistoryGeneration.CLEARING, history, position, null));
          return true;
        });
  }

  int incarnation(Uri realm) {
    return store.view().incarnation(realm.text());
  }

  // ---------------------------------------------------------------------------- transient users

  private boolean isKept(Key key) {
    return !transientUsers.contains(key);
  }

  @Override
  public List<String> overruled() {
    View view = store.view();
    return Stream.concat(
            OverruledChanges.in(view, Instant.now()).stream(), LostChanges.in(view).stream())
        .toList();
  }

  @Override
  public boolean isClosedByRemoval(Uri realm) {
    return abandoned.isClosed(realm);
  }

  @Override
  public boolean keeps(Uri realm, String username) {
    return isKept(EntryForms.userKey(realm, username));
  }

  /**
   * Puts a user who is never stored, even after edits, and so disappears when the process ends. It
   * hides a stored user or an alias of the same name.
   */
  public void putTransientUser(Uri realm, User user) {
    transientUsers.add(EntryForms.userKey(realm, user.username()));
    run(
        draft ->
            draft.merge(
                RealmContent.empty(Objects.requireNonNull(draft.realm(realm)).definition())
                    .withUsers(List.of(user))
                    .withUnresolved(Set.of(user.username()))));
  }
}
