package io.starling.router.scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What callees say of their procedures, and who is told. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"ONE_LOOP", "TWO_LOOPS", "TWO_NODES", "THREE_NODES_ENCODED"})
class DescriptionScenarioTest extends ScriptedTest {

  @Test
  void aCalleeDescribesWhatItRegisters() {
    play(
        """
        A joins
        B joins
        A -> [64, 1, {'x_description': {'title': 'Add', 'hints': {'read_only': true}}}, 'com.add']
        A <- [65, 1, *]
        A -> [64, 2, {}, 'com.bare']
        A <- [65, 2, *]
        B -> [48, 1, {}, 'starling.procedure.list']
        B <- [50, 1, {}, [[{'uri': 'com.add', 'match': 'exact', 'description': {'title': 'Add', 'hints': {'read_only': true}}}]]]
        B -> [48, 2, {}, 'starling.procedure.list', [], {'prefix': 'com.b'}]
        B <- [50, 2, {}, [[{'uri': 'com.add', ...}, {'uri': 'com.bare', 'match': 'exact'}]]]
        B -> [48, 3, {}, 'starling.procedure.list', [], {'prefix': '', 'limit': 1}]
        B <- [50, 3, {}, [[{'uri': 'com.add', ...}]]]
        B -> [48, 4, {}, 'starling.procedure.list', [], {'prefix': '', 'after': 'com.add'}]
        B <- [50, 4, {}, [[{'uri': 'com.bare', 'match': 'exact'}]]]
        B -> [48, 5, {}, 'starling.procedure.describe', ['com.add']]
        B <- [50, 5, {}, [{'uri': 'com.add', 'match': 'exact', 'description': {'title': 'Add', 'hints': {'read_only': true}}}]]
        B -> [48, 6, {}, 'starling.procedure.describe', ['com.gone']]
        B <- [8, 48, 6, {}, 'wamp.error.no_such_procedure', [*]]
        """);
  }

  @Test
  void aListTakesAtMost100Prefixes() {
    play(
        """
        A joins
        A -> [48, 1, {}, 'starling.procedure.list', [], {'prefix': [%1$s'a.']}]
        A <- [50, 1, {}, [[]]]
        A -> [48, 2, {}, 'starling.procedure.list', [], {'prefix': [%1$s'a.', 'b.']}]
        A <- [8, 48, 2, {}, 'wamp.error.invalid_argument', ['prefix: expected at most 100 prefixes']]
        """
            .formatted("'com.', ".repeat(99)));
  }

  @Test
  void aCalleeDescribesItLater() {
    play(
        """
        A joins
        B joins
        A -> [64, 1, {}, 'com.add']
        A <- [65, 1, $reg]
        A -> [48, 2, {}, 'starling.procedure.set_description', ['com.add', {'title': 'One'}]]
        A <- [50, 2, {}]
        B -> [48, 1, {}, 'starling.procedure.list']
        B <- [50, 1, {}, [[{'uri': 'com.add', 'match': 'exact', 'description': {'title': 'One'}}]]]
        A -> [48, 3, {}, 'starling.procedure.set_description', ['com.add', {'title': 'Two'}]]
        A <- [50, 3, {}]
        B -> [48, 2, {}, 'starling.procedure.list']
        B <- [50, 2, {}, [[{'uri': 'com.add', 'match': 'exact', 'description': {'title': 'Two'}}]]]
        B => [48, 3, {}, 'com.add']
        A <- [68, *, $reg, {}]
        A -> [70, 1, {}]
        B <- [50, 3, {}]
        A -> [48, 4, {}, 'starling.procedure.set_description', ['com.add']]
        A <- [50, 4, {}]
        B -> [48, 4, {}, 'starling.procedure.list']
        B <- [50, 4, {}, [[]]]
        B -> [48, 5, {}, 'starling.procedure.set_description', ['com.add', {}]]
        B <- [8, 48, 5, {}, 'wamp.error.no_such_registration', [*]]
        A -> [66, 5, $reg]
        A <- [67, 5]
        """);
  }

  @Test
  void aDescriptionGoesWithItsCallee() {
    play(
        """
        A joins
        B joins
        C joins
        A -> [64, 1, {'invoke': 'roundrobin', 'x_description': {'title': 'A'}}, 'com.add']
        A <- [65, 1, *]
        B -> [64, 1, {'invoke': 'roundrobin', 'x_description': {'title': 'B'}}, 'com.add']
        B <- [65, 1, *]
        C -> [48, 1, {}, 'starling.procedure.describe', ['com.add']]
        C <- [50, 1, {}, [{'description': {'title': 'A'}, ...}]]
        A is lost
        C -> [48, 2, {}, 'starling.procedure.describe', ['com.add']]
        C <- [50, 2, {}, [{'description': {'title': 'B'}, ...}]]
        """);
  }

  @Test
  void whatAdministratorsHaveWrittenCountsForMore() {
    play(
        """
        A joins trust
        A -> [48, 1, {}, 'starling.procedure.list']
        A <- [50, 1, {}, [[]]]
        A -> [64, 2, {'x_description': {'title': 'Own'}}, 'com.old']
        A <- [65, 2, *]
        A -> [48, 3, {}, 'starling.procedure.list']
        A <- [50, 3, {}, [[{'uri': 'com.old', 'match': 'exact', 'description': {'title': 'Written'}}]]]
        A -> [48, 4, {}, 'starling.procedure.describe', ['com.old']]
        A <- [50, 4, {}, [{'description': {'title': 'Written'}, ...}]]
        """);
  }

  @Test
  void callersAreToldOnlyOfWhatTheyMayCall() {
    Scenario scenario = scenario();
    scenario.authorizer().deny("bob CALL com.add EXACT");
    scenario.authorizer().deny("bob CALL starling.procedure.list EXACT");
    scenario.play(
        """
        A joins
        B joins realm1 as bob/staff
        A -> [64, 1, {'x_description': {}}, 'com.add']
        A <- [65, 1, *]
        B -> [48, 1, {}, 'starling.procedure.list']
        B <- [50, 1, {}, [[]]]
        B -> [48, 2, {}, 'starling.procedure.describe', ['com.add']]
        B <- [8, 48, 2, {}, 'wamp.error.no_such_procedure', [*]]
        """);
    scenario.authorizer().allow("bob CALL com.add EXACT");
    scenario.play(
        """
        B -> [48, 3, {}, 'starling.procedure.list']
        B <- [50, 3, {}, [[{'uri': 'com.add', ...}]]]
        """);
  }

  @Test
  void aListIsNotRepeatedWhenNothingHasChanged() {
    play(
        """
        A joins
        B joins
        B -> [48, 1, {}, 'starling.procedure.list', [], {'since': 9}]
        B <- [50, 1, {}, [[]], {'version': 1}]
        B -> [48, 2, {}, 'starling.procedure.list', [], {'since': 1}]
        B <- [50, 2, {}, [], {'version': 1}]
        A -> [64, 1, {'x_description': {}}, 'com.add']
        A <- [65, 1, *]
        B -> [48, 3, {}, 'starling.procedure.list', [], {'since': 1}]
        B <- [50, 3, {}, [[{'uri': 'com.add', ...}]], {'version': 2}]
        A -> [48, 2, {}, 'starling.procedure.set_description', ['com.add']]
        A <- [50, 2, {}]
        B -> [48, 4, {}, 'starling.procedure.list', [], {'since': 2}]
        B <- [50, 4, {}, [[]], {'version': 3}]
        """);
  }

  @Test
  void topicsTellTheirLastEvent() {
    play(
        """
        A joins trust
        B joins trust
        B -> [48, 1, {}, 'starling.topic.list']
        B <- [50, 1, {}, [[{'uri': 'com.news', 'description': {'title': 'News'}}]]]
        B -> [48, 2, {}, 'starling.topic.get', ['com.news']]
        B <- [50, 2, {}, [null]]
        A -> [16, 1, {'retain': true}, 'com.news', ['rain'], {'degrees': 7}]
        B -> [48, 3, {}, 'starling.topic.get', ['com.news']]
        B <- [50, 3, {}, [{'topic': 'com.news', 'publication': *, 'args': ['rain'], 'kwargs': {'degrees': 7}}]]
        """);
  }

  @Test
  void whatIsNoDescriptionIsRefusedWithTheRegistration() {
    play(
        """
        A joins
        A -> [64, 1, {'x_description': 'Add'}, 'com.add']
        A <- [8, 64, 1, {}, 'wamp.error.invalid_argument', [*]]
        A -> [64, 2, {}, 'com.add']
        A <- [65, 2, *]
        """);
  }
}
