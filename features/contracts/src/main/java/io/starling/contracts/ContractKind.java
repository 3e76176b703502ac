package io.starling.contracts;

import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractKeys;
import io.starling.contracts.model.ContractReader;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentClaims;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Contracts, as a kind of document. */
final class ContractKind implements DocumentKind<Contract> {

  @Override
  public String name() {
    return "contract";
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
  public Class<ContractKeys> declaration() {
    return ContractKeys.class;
  }

  @Override
  public Contract parse(Map<String, @Nullable Object> document, Reading reading) {
    return reading.source() == Reading.Source.STORE
        ? ContractReader.stored(document, reading.findings())
        : ContractReader.validated(document, reading.findings());
  }

  @Override
  public String id(Contract contract) {
    return contract.name();
  }

  @Override
  public Map<String, @Nullable Object> write(Contract contract) {
    return new LinkedHashMap<>(contract.document());
  }

  @Override
  public Map<DocumentId, String> conflicts(List<Document<Contract>> documents) {
    return DocumentClaims.conflicts(
        this,
        documents,
        it -> ContractEdits.claims(it.content()).map(claim -> claim + " in " + it.realm()));
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: pricing
        version: 1.0.0
        types:
          Price: {type: object, properties: {cents: {type: integer}}, required: [cents]}
        procedures:
          com.shop.price:
            description: Returns the price of an item.
            arguments: {properties: {item: {type: string}}, required: [item]}
            positional: [item]
            result: {$ref: '#/types/Price'}
            examples: [{arguments: {item: tea}, result: {cents: 250}}]
        topics:
          com.shop.prices.{item}:
            payload: {$ref: '#/types/Price'}
        """);
  }

  @Override
  public List<String> columns() {
    return List.of("name", "version", "title");
  }

  @Override
  public boolean isPausable() {
    return false;
  }

  /** Every client that can use a URI can read its description. */
  @Override
  public boolean isPublic() {
    return true;
  }
}
