package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.model.Permission;
import io.starling.wamp.uri.Uri;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.why.event} and {@code starling.why.call}, which check rule by rule
 * what would happen to a message now. They use the router's own decisions, and send nothing.
 *
 * @param nodeQuotas the limits of realms that have none of their own
 */
record WhyProcedures(
    MetaApi meta,
    RightsProcedures rights,
    Uri masterRealm,
    Quotas nodeQuotas,
    Supplier<Explainer> features) {

  private static final String ADDRESS = "address";

  List<AdminProcedure> all() {
    return List.of(
        ofRealm("why.event", this::event, text("topic"), text("from"), text("to"))
            .returns(WhyReport.SHAPE)
            .keywords(object("options"), ExternalUsers.GROUPS, text(ADDRESS))
            .at("GET /realms/{realm}/why/event"),
        ofRealm("why.call", this::call, text("procedure"), text("as"))
            .returns("Verdict")
            .keywords(ExternalUsers.GROUPS, text(ADDRESS))
            .at("GET /realms/{realm}/why/call"));
  }

  private Object call(AdminCall call) {
    Uri procedure = resolve(call.text(0));
    String caller = call.text(1);
    WhyReport report = checkSender(call, caller, Permission.CALL, procedure);
    Set<String> groups = new HashSet<>();
    new ExternalUsers(meta).groupsFor(call, caller).forEach(groups::addAll);
    features.get().onCall(call.realm().uri(), procedure, caller).forEach(report::require);
    String receiver =
        new WhyCall(procedure, access(call.realm()), evidence(call, report), report)
            .findReceiver(features.get(), caller, groups);
    String subject = "a call of " + procedure + " by " + caller;
    return report.view(subject, "goes to " + receiver, "fails");
  }

  private Object event(AdminCall call) {
    Realm realm = call.realm();
    Uri topic = resolve(call.text(0));
    String publisher = call.text(1);
    String subscriber = call.text(2);
    Map<?, ?> options =
        call.call().kwargs().get("options") instanceof Map<?, ?> given ? given : Map.of();
    WhyReport report = checkSender(call, publisher, Permission.PUBLISH, topic);
    features.get().onEvent(realm.uri(), topic, publisher, subscriber).forEach(report::require);
    WhyAccess access = access(realm);
    String arrival =
        new WhyEvent(topic, subscriber, access, evidence(call, report), report)
            .explain(publisher, options, features.get());
    String subject = "an event of " + topic + " by " + publisher;
    return report.view(subject, arrival, "does not reach " + subscriber);
  }

  private Uri resolve(String name) {
    Uri resolved = features.get().resolve(name);
    return resolved == null ? Uri.of(name) : resolved;
  }

  private WhyEvidence evidence(AdminCall call, WhyReport report) {
    boolean isMaster = call.call().realm().equals(masterRealm);
    return new WhyEvidence(meta, call.realm().uri(), isMaster, report);
  }

  private WhyAccess access(Realm realm) {
    return new WhyAccess(realm, rights, new ExternalUsers(meta));
  }

  private WhyReport checkSender(AdminCall call, String sender, String permission, Uri uri) {
    WhyReport report = new WhyReport();
    WhyAccess access = access(call.realm());
    List<Set<String>> groups = access.externals().groupsFor(call, sender);
    access.checkSender(sender, address(call), groups, permission, uri, report);
    String limits = limits(call.realm(), access.rightsOf(sender, groups));
    if (!limits.isEmpty()) {
      report.note(Check.passes("limits", "the sender must stay within " + limits));
    }
    return report;
  }

  private static @Nullable InetAddress address(AdminCall call) {
    String text = call.textKeyword(ADDRESS);
    return text == null ? null : SourceProcedures.address(ADDRESS, text);
  }

  /** Lists the limits whose effect depends on the message, and on the messages before it. */
  private String limits(Realm realm, Rights sender) {
    Quotas quotas =
        Subjects.groupLimits(realm, sender)
            .over(realm.effectiveRouting().quotas())
            .over(nodeQuotas);
    return Stream.of(Quota.values())
        .filter(quota -> quota.unit().isRate() || quota == Quota.PAYLOAD_SIZE)
        .filter(quota -> quotas.of(quota) > 0)
        .map(quota -> quota.key() + " " + quotas.of(quota))
        .collect(Collectors.joining(", "));
  }
}
