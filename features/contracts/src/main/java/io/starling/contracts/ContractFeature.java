package io.starling.contracts;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.administration.Precondition;
import io.starling.contracts.ToolKind.Tool;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractReader;
import io.starling.contracts.validation.ContractValidator;
import io.starling.contracts.validation.ValidationRule;
import io.starling.documents.Findings;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.router.Router;
import io.starling.router.port.Descriptions;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a node's descriptions and checks up to date with the stored documents. */
final class ContractFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.contracts");

  private static final Metric MESSAGES =
      METRICS.counter(
          "messages",
          "Messages validated against a contract, by outcome: valid, warned, refused, or"
              + " busy if the validation could not run in time.",
          "realm",
          "outcome");

  private static final String EXPORT_SHAPE =
      """
      RealmContract {
        ...ContractDocument, types: {*: any},
        procedures: {*: ContractDocumentProcedures}, topics: {*: ContractDocumentTopics}
      }
      """;

  private final FeatureContext node;
  private final ContractValidator validator;
  private final WrittenDescriptions descriptions;
  private final ViolationReports violations;
  private final DocumentStore<Tool> tools;
  private final DocumentStore<Contract> contracts;
  private final DocumentStore<ValidationRule> rules;
  private volatile @Nullable Router router;

  ContractFeature(ContractSettings settings, FeatureContext node) {
    this.node = node;
    this.validator = new ContractValidator(node.messaging().budget(), settings.checkMax());
    this.descriptions = new WrittenDescriptions(validator);
    this.violations = new ViolationReports(validator, node.reports());
    this.tools = new DocumentStore<>(new ToolKind(), node.realms().documents(), this::changed);
    this.contracts =
        new DocumentStore<>(
            new ContractKind(),
            node.realms().documents(),
            new ContractEdits(this::changed, this::index, this::rulesOf, this::clients));
    this.rules =
        new DocumentStore<>(
            new ValidationKind(),
            node.realms().documents(),
            new ValidationEdits(this::changed, realm -> contents(contracts, realm)));
    documents().forEach(DocumentStore::open);
  }

  private synchronized <T> void changed(List<Change<T>> changes) {
    changes.stream().map(it -> it.latest().realm()).distinct().forEach(this::index);
    for (Change<T> change : changes) {
      if (change.after() == null && change.latest().content() instanceof Contract deleted) {
        validator.contractDeleted(change.latest().realm(), deleted.name());
      }
    }
  }

  private synchronized void index(Uri realm) {
    List<Contract> ofRealm = contents(contracts, realm);
    if (node.realms().directory().realm(realm) == null && ofRealm.isEmpty()) {
      validator.realmRemoved(realm); // A realm's documents can go after the realm.
    }
    descriptions.index(realm, ofRealm, contents(tools, realm));
    validator.index(realm, ofRealm, contents(rules, realm), contracts.hasDisabled(realm));
  }

  private List<ValidationRule> rulesOf(Uri realm) {
    return contents(rules, realm);
  }

  private @Nullable RealmClients clients(Uri realm) {
    Router started = router;
    return started == null ? null : new RealmClients(started, realm);
  }

  @Override
  public void start(Router started) {
    router = started;
  }

  private static <T> List<T> contents(DocumentStore<T> store, Uri realm) {
    return store.in(realm).stream().map(Document::content).toList();
  }

  @Override
  public Extensions extensions() {
    return Extensions.of(Descriptions.class, descriptions);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(tools, contracts, rules);
  }

  @Override
  public List<AdminProcedure> procedures() {
    List<AdminProcedure> all = new ArrayList<>(contracts.procedures());
    all.addAll(
        tools.procedures(
            ofRealm("tool.load", this::loadTools, document("descriptions"))
                .accepts("ToolDocument | ToolDocument[]")
                .returns("string[]")
                .keywords(
                    flag("strict"), flag("force"), Precondition.ONLY_NEW, Precondition.REPLACES)
                .tells("tool.loaded")
                .at("POST /realms/{realm}/tools")));
    all.addAll(rules.procedures());
    all.add(
        ofRealm("contract.violation.list", violations::list)
            .returns(ViolationReports.SHAPE + "[]")
            .at("GET /realms/{realm}/contract_violations"));
    all.add(
        ofRealm("contract.export", this::export)
            .returns(EXPORT_SHAPE + " | {asyncapi: string, *: any}")
            .keywords(text("format"))
            .at("GET /realms/{realm}/services/contract_export"));
    return all;
  }

  private Object export(AdminCall call) {
    String format = Objects.requireNonNullElse(call.textKeyword("format"), "contract");
    if (!List.of("contract", "asyncapi").contains(format)) {
      throw AdminException.invalid("format: expected contract or asyncapi");
    }
    Uri realm = call.realm().uri();
    RealmClients clients = clients(realm);
    List<?> served = clients == null ? List.of() : clients.describedProcedures();
    Supplier<Map<String, Object>> merge =
        () ->
            RealmContract.of(
                realm, contents(contracts, realm), contents(tools, realm), served, call::warn);
    try {
      Map<String, Object> merged = RealmWorkers.shared().call(realm, "the export", merge);
      return format.equals("contract")
          ? merged
          : AsyncApi.of(ContractReader.stored(merged, Findings.ofStored()));
    } catch (WorkRefusal refused) {
      throw new AdminException("limit_exceeded", refused.text());
    }
  }

  @Override
  public Explainer explainer() {
    return violations;
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    validator
        .violations()
        .forEach(
            (realm, log) ->
                log.outcomes()
                    .forEach(
                        (outcome, count) -> all.add(MESSAGES.of(count, realm.text(), outcome))));
    return all;
  }

  @Override
  public synchronized void realmRemoved(Uri realm) {
    validator.realmRemoved(realm);
    // A new realm of this name may have documents already.
    index(realm);
  }

  /** Unlike other kinds, {@code tool.load} returns a list of URIs. */
  private Object loadTools(AdminCall call) {
    List<String> uris =
        tools.editor().load(call.value(0), Request.of(call)).documents().stream()
            .map(document -> document.content().uri().text())
            .toList();
    call.about(String.join(", ", uris));
    return uris;
  }
}
