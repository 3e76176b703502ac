package io.starling.kit;

/**
 * What a node gives its features, grouped by job. Only a {@link FeatureProvider} and its {@link
 * Feature} see the whole context. They pass each other class the parts that it uses.
 *
 * <p>Threads: all parts are safe for all.
 *
 * @param version the version of this software
 */
public record FeatureContext(
    ClusterNodes cluster,
    ClusterReports reports,
    RealmStore realms,
    NodeCredentials credentials,
    DataFolders folders,
    Messaging messaging,
    NodeEndpoints endpoints,
    OtherFeatures features,
    String version) {}
