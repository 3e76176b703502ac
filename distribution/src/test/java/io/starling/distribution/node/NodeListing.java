package io.starling.distribution.node;

import io.starling.administration.AdminProcedure;
import io.starling.administration.HttpPath;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.distribution.released.ModuleClasses;
import io.starling.distribution.released.Promises;
import io.starling.kit.admin.AdminApi;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.HttpGet;
import io.starling.router.Router;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a node in development mode answers to: procedures, paths of the admin listener, metrics. */
public final class NodeListing implements AutoCloseable {
  private static final Pattern META_PROCEDURE = Pattern.compile("wamp\\.[a-z]+\\.[a-z_]+");
  private static final Pattern PATH = Pattern.compile("/[a-z]+");
  private static final Pattern TYPE = Pattern.compile("# TYPE (\\w+) (\\w+)");
  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? .*");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=(\"[^\"]*\")");

  /** Labels whose values are not ours to choose. */
  private static final Set<String> OPEN_LABELS = Set.of("realm", "version", "id");

  private final Node node;
  private final WampClient client;

  /** Starts the node. */
  public NodeListing(Path data) {
    this.node =
        Node.start(
            Configurations.load(
                ConfigurationSources.none()
                    .withSettings(
                        List.of(
                            "node.data-dir=" + data,
                            "listeners.http.bind=127.0.0.1:0",
                            "listeners.admin-http.bind=127.0.0.1:0",
                            "listeners.raw-tcp.enabled=false"))),
            "test");
    this.client =
        WampClient.connect("ws://" + node.listeners().get("http").getFirst() + "/ws", "realm1")
            .join();
  }

  /**
   * The procedures of the router and of administration. The router is asked for each name that
   * stands in its code.
   *
   * @param others names to ask for as well
   */
  public Promises procedures(Set<String> others) {
    Promises procedures = new Promises();
    NodeInternals.procedures(node).uris().forEach(procedures::add);
    Stream.concat(ModuleClasses.beside(Router.class).texts(), others.stream())
        .filter(name -> META_PROCEDURE.matcher(name).matches())
        .distinct()
        .filter(this::isProcedure)
        .forEach(procedures::add);
    return procedures;
  }

  /** The procedures of administration alone. */
  List<AdminProcedure> administration() {
    return NodeInternals.procedures(node).all();
  }

  private boolean isProcedure(String uri) {
    try {
      client.call(uri).join();
      return true;
    } catch (CompletionException e) {
      return !((WampException) e.getCause()).uri().equals("wamp.error.no_such_procedure");
    }
  }

  /** The paths of the admin listener, with the parameters of the query. */
  public Promises paths() throws IOException {
    Promises paths = new Promises();
    paths.add(AdminApi.CALL.toString(), "any procedure");
    for (AdminProcedure procedure : administration()) {
      for (HttpPath path : procedure.paths()) {
        String name = path.method() + " " + path.template();
        paths.add(name, "starling." + procedure.name());
        path.query().forEach(parameter -> paths.add(name, "?" + parameter));
      }
    }
    String url = "http://" + node.listeners().get("admin-http").getFirst();
    for (String path :
        ModuleClasses.textsIn(NodeInternals.ADMIN_ROUTES)
            .filter(PATH.asMatchPredicate())
            .toList()) {
      if (HttpGet.of(url + path).statusCode() == 200) {
        paths.add("GET " + path);
      }
    }
    return paths;
  }

  /** The metrics with their types and labels. */
  public Promises metrics() throws IOException {
    isProcedure("wamp.session.count"); // The call histogram exists only after a call.
    isProcedure("wamp.session.get"); // Fails, because it lacks its argument.
    Promises metrics = new Promises();
    String page =
        HttpGet.of("http://" + node.listeners().get("admin-http").getFirst() + "/metrics").body();
    for (String line : page.lines().toList()) {
      Matcher type = TYPE.matcher(line);
      Matcher sample = SAMPLE.matcher(line);
      if (type.matches()) {
        metrics.add(type.group(1), type.group(2));
      } else if (sample.matches() && sample.group(2) != null) {
        LABEL
            .matcher(sample.group(2))
            .results()
            .forEach(label -> metrics.add(sample.group(1), text(label)));
      }
    }
    return metrics;
  }

  private static String text(MatchResult label) {
    return OPEN_LABELS.contains(label.group(1)) ? label.group(1) : label.group();
  }

  @Override
  public void close() {
    client.close();
    node.drain();
  }
}
