package io.starling.node.admin;

import io.starling.node.cluster.ClusterStage;
import io.starling.node.features.FeatureStage;
import io.starling.node.listeners.ListenerStage;
import io.starling.node.storage.StorageStage;

/** The stages that serve clients. Monitoring, administration and the drain work on all of them. */
public record NodeParts(
    StorageStage storage,
    ClusterStage cluster,
    FeatureStage features,
    ListenerStage listeners,
    String version) {}
