package io.starling.kit.document;

import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds documents to the {@linkplain SecretStore#incarnation incarnations} of the realms that they
 * name. A realm that is created under the name of a deleted one is not served until an
 * administrator loads or resumes the document. Loading a file at a restart does not count.
 *
 * <p>Each binding is a store entry whose id contains the incarnation, so neither an earlier release
 * nor a node with a stale store overwrites it.
 *
 * <p>Threads: safe for all.
 */
public final class RealmBindings<T> {

  private static final Logger LOG = LoggerFactory.getLogger(RealmBindings.class);

  private record Binding(Uri realm, int incarnation, String document) {

    static Binding parse(String id) {
      String[] parts = id.split(" ", 3);
      return new Binding(Uri.of(parts[0]), Integer.parseInt(parts[1]), parts[2]);
    }

    String id() {
      return realm + " " + incarnation + " " + document;
    }
  }

  private final String kind;
  private final String storeType;
  private final DocumentContext context;
  private final Function<T, Collection<Uri>> realms;
  private final Set<Binding> bindings = ConcurrentHashMap.newKeySet();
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
        bindings.add(Binding.parse(change.after().id()));
      }
    }
    listener.run();
  }

  /** Sets the listener that runs after bindings have changed. It must not block. */
  public void onChange(Runnable changed) {
    listener = changed;
  }

  /** Returns whether a document may serve the realm that now has this name. */
  public boolean serves(String document, Uri realm) {
    return bindings.contains(current(document, realm)) || !isBound(document, realm);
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
      for (Binding old : bindings) {
        if (old.document().equals(document) && !named.contains(old.realm())) {
          writing.remove(context.masterRealm(), storeType, old.id());
        }
      }
      for (Uri realm : named) {
        Binding binding = current(document, realm);
        boolean isFirst = edit.action() == Edit.Action.LOAD && !isBound(document, realm);
        if (!bindings.contains(binding)
            && (isFirst || (isConsent && context.hasRealm().test(realm)))) {
          writing.put(entry(binding));
        }
      }
    }
  }

  /** Binds the documents that an earlier release has stored. It blocks if there are any. */
  public void adopt(Collection<Document<T>> documents) {
    List<Entry> missing = new ArrayList<>();
    for (Document<T> document : documents) {
      for (Uri realm : realms.apply(document.content())) {
        if (!isBound(document.id(), realm)) {
          int now = context.store().incarnation(realm);
          int incarnation = context.hasRealm().test(realm) ? now : Math.max(0, now - 1);
          missing.add(entry(new Binding(realm, incarnation, document.id())));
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
      LOG.atWarn().addKeyValue("error", full.getMessage()).log("cannot bind documents to realms");
    }
  }

  private boolean isBound(String document, Uri realm) {
    return bindings.stream()
        .anyMatch(each -> each.document().equals(document) && each.realm().equals(realm));
  }

  private Binding current(String document, Uri realm) {
    return new Binding(realm, context.store().incarnation(realm), document);
  }

  private Entry entry(Binding binding) {
    return new Entry(context.masterRealm(), storeType, binding.id(), "true", null);
  }
}
