package io.starling.distribution.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.HashMap;
import java.util.Map;

/** The product's classes and packages, for the architecture's rules. */
final class Product {

  static final String WAMP = "io.starling.wamp..";
  static final String ROUTER = "io.starling.router..";
  static final String CLI = "io.starling.cli..";
  static final String NODE = "io.starling.node..";
  static final String DISTRIBUTION = "io.starling.distribution..";

  static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("-tests.jar"))
          .withImportOption(location -> !location.contains("io/starling/testing/"))
          .importPackages("io.starling");

  private Product() {}

  /** ArchUnit's predicate, which runs regular expressions, with one evaluation per package. */
  static DescribedPredicate<JavaClass> resideInAnyPackage(String... patterns) {
    DescribedPredicate<JavaClass> matches = JavaClass.Predicates.resideInAnyPackage(patterns);
    Map<String, Boolean> known = new HashMap<>();
    return DescribedPredicate.describe(
        matches.getDescription(),
        type -> known.computeIfAbsent(type.getPackageName(), _ -> matches.test(type)));
  }

  static DescribedPredicate<JavaClass> resideOutsideOfPackages(String... patterns) {
    return DescribedPredicate.not(resideInAnyPackage(patterns));
  }

  /** A module appears before its code does. */
  static void check(ArchRule rule) {
    rule.allowEmptyShould(true).check(CLASSES);
  }
}
