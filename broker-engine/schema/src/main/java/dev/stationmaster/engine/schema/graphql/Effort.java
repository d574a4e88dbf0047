package dev.stationmaster.engine.schema.graphql;

import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLFieldsContainer;
import graphql.schema.visibility.GraphqlFieldVisibility;
import graphql.validation.OperationValidationRule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// How much work one look at an operation may still take.
///
/// The library asks at each part of an operation which rules hold, and for each field whether it can be seen: both are
/// counted here, and nothing else can end a look that is under way. Steps and not time, so a message gets the same
/// verdict
/// however busy the machine is.
final class Effort implements Predicate<OperationValidationRule> {
    static final int STEPS_MAX = 500_000;
    private static final ScopedValue<Effort> CURRENT = ScopedValue.newInstance();
    /// A limit of the library's own, for servers that answer; clients do not have it.
    private static final Set<OperationValidationRule> PASSED_OVER =
            EnumSet.of(OperationValidationRule.GOOD_FAITH_INTROSPECTION);

    private int left = STEPS_MAX;

    /// @throws Spent when the work needs more than there is
    <T> T on(ScopedValue.CallableOp<T, RuntimeException> work) {
        return ScopedValue.where(CURRENT, this).call(work);
    }

    @Override
    public boolean test(OperationValidationRule rule) {
        step();
        return !PASSED_OVER.contains(rule);
    }

    private void step() {
        if (--left < 0) {
            throw new Spent();
        }
    }

    /// All fields, counted.
    static final class Fields implements GraphqlFieldVisibility {
        @Override
        public List<GraphQLFieldDefinition> getFieldDefinitions(GraphQLFieldsContainer container) {
            return container.getFieldDefinitions();
        }

        @Override
        public GraphQLFieldDefinition getFieldDefinition(GraphQLFieldsContainer container, String name) {
            if (CURRENT.isBound()) {
                CURRENT.get().step();
            }
            return container.getFieldDefinition(name);
        }
    }

    static final class Spent extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Spent() {
            super("validation step limit exceeded", null, false, false);
        }
    }
}
