package io.starling.rabbitmq;

import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import io.starling.kit.rule.BrokerRuleKind;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code starling rabbitmq}. */
@Command(name = "rabbitmq", description = "Manages the rules of the RabbitMQ bridge.")
final class RabbitCommand extends DocumentCommand {

  RabbitCommand(Terminal terminal) {
    super(terminal, new RuleKind());
  }

  @Override
  protected List<String> statusColumns() {
    return BrokerRuleKind.statusColumns();
  }
}
