package io.starling.kit.document;

import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds documents to the realms that they name. A realm that is created under the name of a deleted
 * one is not served until an administrator loads or resumes the document. Loading a file at a
 * restart does not count.
 *
 * <p>A binding has two store entries. The one in the master realm records that the document was
 * bound. The one in the bound realm is deleted, backed up and restored with that realm.
 *
 * <p>If the document is deleted with its realm, the first entry stays for good. Any node can start
 * with a file that names the document, even if no file has loaded it so far.
 *
 * <p>Threads: safe for all.
 */
public final class RealmBindings<T> {

  private static final Logger LOG = LoggerFactory.getLogger(RealmBindings.class);

  /** Where an entry of a binding is stored. */
  private enum Side {
    MASTER,
    REALM
  }

  private record Binding(Side side, Uri realm, String document) {

    static Binding parse(String id) {
      String[] parts = id.split(" ", 3);
      return new Binding(Side.valueOf(parts[0]), Uri.of(parts[1]), parts[2]);
    }

    String id() {
      return side + " " + realm + " " + document;
    }
  }

  private final String kind;
  private final String storeType;
  private final DocumentContext context;
  private final Function<T, Collection<Uri>> realms;

  /** Each binding with the {@linkplain SecretStore#incarnation incarnation} of its realm. */
  private final Map<Binding, Integer> bindings = new ConcurrentHashMap<>();

  private volatile Runnable listener = () -> {};

  /**
   * Reads the stored bindings.
   *
   * @param kind the documents' {@linkplain DocumentKind#name kind}; ids must be unique within it
   * @param realms returns the realms that a document names
   */
  public RealmBindings(String kind, DocumentContext context, Function<T, Collection<Uri>> realms) {
    this.kind = kind;
    this.storeType = kind + "-realm";
    this.context = context;
    this.realms = realms;
    context.store().follow(storeType, this::take);
  }

  private void take(List<SecretStore.Kept> changes) {
    for (SecretStore.Kept change : changes) {
      if (change.after() == null) {
        bindings.remove(Binding.parse(Objects.requireNonNull(change.before()).id()));
      } else {
        Binding binding = Binding.parse(change.after().id());
        bindings.put(binding, context.store().incarnation(binding.realm()));
      }
    }
    listener.run();
  }

  /** Sets the listener that runs after bindings have changed. It must not block. */
  public void onChange(Runnable changed) {
    listener = changed;
  }

  /**
   * Returns whether a document may serve the realm that now has this name. It turns false before
   * any listener is notified of the deletion, and so before a new realm can exist.
   */
  public boolean serves(String document, Uri realm) {
    Integer incarnation = bindings.get(new Binding(Side.REALM, realm, document));
    return incarnation == null
        ? !isBound(document, realm)
        : incarnation == context.store().incarnation(realm);
  }

  /** Explains why a document does not serve a realm, and how to change that. */
  public String refusal(String document, Uri realm) {
    return "the realm "
        + realm
        + " was deleted. To serve a new realm of that name, run 'starling "
        + kind
        + " resume "
        + document
        + "' or load the document again";
  }

  /** Updates the bindings of edited documents. Call it from {@link DocumentHandler#commit}. */
  public void commit(List<Edit<T>> edits, SecretStore.Writing writing) {
    for (Edit<T> edit : edits) {
      String document = edit.document().id();
      Collection<Uri> named =
          edit.action() == Edit.Action.DELETE ? List.of() : realms.apply(edit.document().content());
      boolean isConsent =
          edit.action() == Edit.Action.RESUME
              || (edit.action() == Edit.Action.LOAD && edit.call() != null);
      for (Binding old : bindings.keySet()) {
        if (old.document().equals(document) && !named.contains(old.realm())) {
          writing.remove(home(old), storeType, old.id());
        }
      }
      for (Uri realm : named) {
        boolean isFirst = edit.action() == Edit.Action.LOAD && !isBound(document, realm);
        if (isFirst || (isConsent && context.hasRealm().test(realm))) {
          Stream.of(Side.values())
              .map(side -> new Binding(side, realm, document))
              .filter(binding -> !bindings.containsKey(binding))
              .forEach(binding -> writing.put(entry(binding)));
        }
      }
    }
  }

  /** Binds the stored documents that have no binding. It blocks if there are any. */
  public void adopt(Collection<Document<T>> documents) {
    List<Entry> missing = new ArrayList<>();
    for (Document<T> document : documents) {
      for (Uri realm : realms.apply(document.content())) {
        if (!isBound(document.id(), realm)) {
          missing.add(entry(new Binding(Side.MASTER, realm, document.id())));
          if (context.hasRealm().test(realm) || context.store().incarnation(realm) == 0) {
            missing.add(entry(new Binding(Side.REALM, realm, document.id())));
          }
        }
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    try {
      context
          .store()
          .change(
              writing -> {
                missing.forEach(writing::put);
                return true;
              });
    } catch (RuntimeException full) {
      LOG.atWarn()
          .addKeyValue("error", full.getMessage())
          .log("cannot record which realm each document belongs to");
    }
  }

  private boolean isBound(String document, Uri realm) {
    return bindings.containsKey(new Binding(Side.MASTER, realm, document));
  }

  private Uri home(Binding binding) {
    return binding.side() == Side.MASTER ? context.masterRealm() : binding.realm();
  }

  private Entry entry(Binding binding) {
    return new Entry(home(binding), storeType, binding.id(), "true", null);
  }
}
