package io.starling.node;

/** The stages that serve clients. Monitoring, administration and the drain work on all of them. */
record NodeParts(
    StorageStage storage,
    ClusterStage cluster,
    FeatureStage features,
    ListenerStage listeners,
    String version) {}
