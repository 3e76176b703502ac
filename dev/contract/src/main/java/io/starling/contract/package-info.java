/**
 * Tests every feature against the feature contract. The sources are in {@code src/test}. Maven
 * warns about a module without any main source.
 */
package io.starling.contract;
