package io.starling.connectors.document;

import io.starling.connectors.call.AttemptLog;
import io.starling.documents.expression.MemoryLimit;
import io.starling.documents.expression.Sizes;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentClaims;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.Upstream;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Declares connector documents, and parses the keys that apply to the whole service. */
public final class ConnectorKind implements DocumentKind<Connector> {

  /** An estimate of what a parsed procedure takes in addition to its source. */
  private static final long PROCEDURE_BYTES = 2 << 10;

  private static final String KEY_SALT = "key_salt";

  /** Creates the declaration. */
  public ConnectorKind() {}

  @Override
  public String name() {
    return "connector";
  }

  @Override
  public boolean canBeDisabled() {
    return true;
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Class<ConnectorKeys> declaration() {
    return ConnectorKeys.class;
  }

  @Override
  public Connector parse(Map<String, @Nullable Object> document, Reading reading) {
    UsedSecrets secrets = new UsedSecrets(reading, new ArrayList<>());
    Location at = reading.locate(document, secrets.all()::add);
    ConnectorKeys keys = at.bind(ConnectorKeys.class);
    URI base = secrets.url(keys.baseUrl());
    Login login = keys.login() == null ? new Login.None() : Logins.of(keys.login(), secrets);
    UnaryOperator<OutboundPolicy> tls =
        keys.tls() == null
            ? UnaryOperator.identity()
            : tls(keys.tls(), at.child("tls"), base, reading);
    Connector.Limits limits =
        new Connector.Limits(
            keys.connectTimeout(),
            keys.retries(),
            keys.concurrency(),
            keys.responseSize().toIntBytes(),
            keys.reuseConnections());
    ProcedureReader reader =
        new ProcedureReader(base, keys, secrets, MemoryLimit.ofDocument(document));
    List<Procedure> procedures = keys.procedures().stream().map(reader::read).toList();
    long size = Sizes.of(document) + PROCEDURE_BYTES * procedures.size();
    size += procedures.stream().anyMatch(Procedure::isWebhook) ? AttemptLog.BYTES : 0;
    return new Connector(
        keys.name(),
        Upstream.originOf(base),
        login,
        tls,
        limits,
        procedures,
        List.copyOf(secrets.all()),
        document,
        size,
        "");
  }

  private static UnaryOperator<OutboundPolicy> tls(
      ConnectorKeys.Tls tls, Location at, URI base, Reading reading) {
    if (!base.getScheme().equals("https")) {
      at.error("has no effect unless base_url starts with https://");
    }
    Secret authorities = tls.ca();
    Secret certificate = tls.certificate();
    Secret key = tls.key();
    if ((certificate == null) != (key == null)) {
      at.error((key == null ? "key" : "certificate") + " is missing; set both, or neither");
    }
    UnaryOperator<OutboundPolicy> change =
        policy -> {
          OutboundPolicy trusting =
              authorities == null ? policy : policy.trustingPem(authorities.reveal());
          return certificate == null || key == null
              ? trusting
              : trusting.presenting(certificate.reveal(), key.reveal());
        };
    if (reading.hasSecrets()) {
      at.attempt(() -> change.apply(OutboundPolicy.DEFAULT));
    }
    return change;
  }

  @Override
  public String id(Connector connector) {
    return connector.name();
  }

  @Override
  public Map<String, @Nullable Object> write(Connector connector) {
    return connector.source();
  }

  @Override
  public Map<String, String> state(Connector connector) {
    return Map.of(KEY_SALT, connector.keySalt());
  }

  @Override
  public Connector withState(Connector connector, Map<String, String> state) {
    return connector.withKeySalt(state.getOrDefault(KEY_SALT, ""));
  }

  @Override
  public List<String> columns() {
    return List.of("name", "base_url");
  }

  @Override
  public Map<DocumentId, String> conflicts(List<Document<Connector>> documents) {
    return DocumentClaims.conflicts(
        this, documents, it -> it.content().uris().stream().map(uri -> uri + " in " + it.realm()));
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: billing
        base_url: https://billing.example.org/api
        timeout: 10s
        procedures:
          - uri: com.billing.get_invoice
            method: GET
            path: /invoices/{id}
        """);
  }
}
