package io.starling.contracts;

import io.starling.contracts.generate.GenerateCommand;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares contracts, descriptions and the validation of messages. */
@Key(name = "contracts", doc = "Contracts, and the validation of messages against them.")
public final class ContractProvider implements FeatureProvider<ContractSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public ContractProvider() {}

  @Override
  public Class<ContractSettings> settings() {
    return ContractSettings.class;
  }

  @Override
  public Stage stage() {
    return Stage.DESCRIPTIONS;
  }

  @Override
  public Feature open(ContractSettings settings, FeatureContext node) {
    return new ContractFeature(settings, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new ToolKind(), new ContractKind(), new ValidationKind());
  }

  @Override
  public Metrics metrics() {
    return ContractFeature.METRICS;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(
        ContractCommand.class, ValidationCommand.class, GenerateCommand.class, ToolCommand.class);
  }
}
