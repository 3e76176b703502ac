/**
 * JSON Schema validation that is bounded in time and memory, whoever wrote the schema or the value.
 *
 * <p>Start here: {@link io.starling.kit.schema.WampSchema}, {@link
 * io.starling.kit.schema.StandardForm}, {@link io.starling.kit.schema.Subschemas}, {@link
 * io.starling.kit.schema.CheckBudget}.
 */
@NullMarked
package io.starling.kit.schema;

import org.jspecify.annotations.NullMarked;
