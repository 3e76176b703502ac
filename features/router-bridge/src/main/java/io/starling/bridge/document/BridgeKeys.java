package io.starling.bridge.document;

import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of a bridge. */
@DocumentKeys(unknown = Unknown.WARNING)
record BridgeKeys(
    @Key(doc = "Unique in the cluster.") String name,
    @Key(min = "1", doc = "Nodes of the remote side: `wss://`, `ws://`, `rss://` or `rs://`.")
        List<String> urls,
    @Key(fallback = "true", needsValue = true, doc = "`false` loads the bridge paused.")
        boolean enabled,
    @Key(
            unset = "none",
            exposure = Exposure.PRIVATE,
            doc = "An HTTP proxy, as `http://user:password@host:port`.")
        @Nullable Secret proxy,
    @Key(
            unset = "none",
            min = "4096",
            bytes = true,
            doc = "The largest message to send, for a router that does not announce its limit.")
        @Nullable Long messageSize,
    @Key(fallback = "false", doc = "[Compresses](#compression) a `ws://` or `wss://` connection.")
        boolean compression,
    @Key(needsValue = true, doc = "Certificates.") Tls tls,
    @Key(min = "1", doc = "The realms to bridge.") List<Realm> realms) {

  record Tls(
      @Key(fallback = "\"\"", doc = "A PEM file with the authorities to trust instead of Java's.")
          String ca,
      @Key(
              fallback = "\"\"",
              doc =
                  "A PEM file with a client certificate, which also [logs"
                      + " in](tls.md#client-certificates) if there are no other credentials.")
          String certificate,
      @Key(fallback = "\"\"", doc = "A PEM file with that certificate's key.") String key) {}

  record Realm(
      @Key(doc = "The local realm.") String uri,
      @Key(unset = "`uri`", doc = "The remote realm.") @Nullable String remoteUri,
      @Key(
              unset = "none",
              doc = "An earlier `remote_uri`, whose [backlog](#edit-or-delete-a-bridge) is kept.")
          @Nullable String formerRemoteUri,
      @Key(fallback = "\"\"", doc = "The remote user.") String authid,
      @Key(unset = "none", exposure = Exposure.PRIVATE, doc = "That user's ticket.")
          @Nullable Secret ticket,
      @Key(unset = "none", exposure = Exposure.PRIVATE, doc = "That user's password.")
          @Nullable Secret password,
      @Key(doc = "That user's key.") Cryptosign cryptosign,
      @Key(
              unset = "none",
              needsValue = true,
              doc = "The local user whose [permissions](#permissions) the bridge has.")
          @Nullable String runAs,
      @Key(fallback = "[]", doc = "The shared topics.") List<Topic> topics,
      @Key(fallback = "[]", doc = "The shared procedures.") List<Procedure> procedures,
      Location at) {}

  private static final String USE_PRIVKEY =
      ": is not supported; put the key in privkey, or write privkey: {secret: NAME}";

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = "pubkey",
      refused = {"privkey_env_var" + USE_PRIVKEY, "exec" + USE_PRIVKEY, "procedure" + USE_PRIVKEY})
  record Cryptosign(
      @Key(unset = "none", exposure = Exposure.PRIVATE, doc = "64 hexadecimal digits.")
          @Nullable Secret privkey) {}

  @DocumentKeys(unknown = Unknown.WARNING, ignored = "registration")
  record Procedure(
      @Key(doc = "The local name.") String uri,
      @Key(fallback = "exact", doc = "How `uri` is matched.") MatchPolicy match,
      @Key(fallback = "out", doc = "`out` sends events and offers local procedures.")
          Direction direction,
      @Key(unset = "`uri`", doc = "The remote name. With `prefix`, it replaces the prefix.")
          @Nullable String as,
      Location at) {}

  record Topic(
      @Key(inline = true) Procedure shared,
      @Key(
              unset = "`true` for outgoing events that a durable history covers",
              needsValue = true,
              doc = "Delivers [the events that were published during an outage](#durable-events).")
          @Nullable Boolean durable,
      @Key(
              fallback = "\"\"",
              doc = "A local topic for [events that cannot cross](#oversized-events).")
          String deadLetter,
      @Key(
              fallback = "false",
              doc = "Mirrors [retained events](#retained-events); not with `durable` or `both`.")
          boolean retain) {}
}
