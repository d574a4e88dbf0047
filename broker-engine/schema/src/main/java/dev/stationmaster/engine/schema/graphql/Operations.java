package dev.stationmaster.engine.schema.graphql;

import graphql.introspection.Introspection.DirectiveLocation;
import graphql.schema.GraphQLArgument;
import graphql.schema.GraphQLDirective;
import graphql.schema.GraphQLEnumType;
import graphql.schema.GraphQLEnumValueDefinition;
import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLFieldsContainer;
import graphql.schema.GraphQLInputObjectField;
import graphql.schema.GraphQLInputObjectType;
import graphql.schema.GraphQLInputType;
import graphql.schema.GraphQLInterfaceType;
import graphql.schema.GraphQLNamedType;
import graphql.schema.GraphQLObjectType;
import graphql.schema.GraphQLSchema;
import graphql.schema.GraphQLType;
import graphql.schema.GraphQLTypeUtil;
import graphql.schema.GraphQLUnionType;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds what operations of one schema may use and another does not take. Walks from the root types, since nobody can
/// ask
/// for more than they lead to.
final class Operations {
    private static final Set<DirectiveLocation> IN_OPERATIONS =
            EnumSet.range(DirectiveLocation.QUERY, DirectiveLocation.VARIABLE_DEFINITION);

    /// @param text what the other schema says of the field: "is not defined"
    record Gap(String field, String text) {}

    private record Pair(String given, String wanted) {}

    private final GraphQLSchema given;
    private final GraphQLSchema wanted;
    private final Set<Gap> gaps = new LinkedHashSet<>();
    private final Set<Pair> seen = new HashSet<>();

    private Operations(GraphQLSchema given, GraphQLSchema wanted) {
        this.given = given;
        this.wanted = wanted;
    }

    static Set<Gap> gaps(GraphQLSchema given, GraphQLSchema wanted) {
        Operations operations = new Operations(given, wanted);
        operations.root("query", given.getQueryType(), wanted.getQueryType());
        operations.root("mutation", given.getMutationType(), wanted.getMutationType());
        operations.root("subscription", given.getSubscriptionType(), wanted.getSubscriptionType());
        given.getDirectives().forEach(operations::directive);
        return operations.gaps;
    }

    private void gap(String field, String text) {
        gaps.add(new Gap(field, text));
    }

    private void root(String word, @Nullable GraphQLObjectType mine, @Nullable GraphQLObjectType other) {
        if (mine == null) {
            return;
        }
        if (other == null) {
            gap(word, "is not defined");
        } else {
            output(mine, other);
        }
    }

    /// Fragments name types, so a type has to be there under its own name too.
    private void output(GraphQLNamedType mine, GraphQLNamedType other) {
        if (!seen.add(new Pair(mine.getName(), other.getName()))) {
            return;
        }
        GraphQLType sameName = wanted.getType(mine.getName());
        if (sameName == null) {
            gap(mine.getName(), "is not defined");
        }
        if (mine instanceof GraphQLFieldsContainer container) {
            for (GraphQLFieldDefinition field : container.getFieldDefinitions()) {
                GraphQLFieldDefinition same = other instanceof GraphQLFieldsContainer others
                        ? others.getFieldDefinition(field.getName())
                        : null;
                if (same == null) {
                    gap(mine.getName() + "." + field.getName(), "is not defined");
                } else {
                    field(mine, field, same);
                }
            }
        }
        Set<String> others = new HashSet<>();
        possible(wanted, other).forEach(type -> others.add(type.getName()));
        for (GraphQLObjectType type : possible(given, mine)) {
            if (type.getName().equals(mine.getName())) {
                continue; // an object can only be itself
            }
            if (!others.contains(type.getName())) {
                gap(mine.getName(), "does not include type " + type.getName());
            } else if (wanted.getType(type.getName()) instanceof GraphQLObjectType same) {
                output(type, same);
            }
        }
    }

    private static List<GraphQLObjectType> possible(GraphQLSchema schema, GraphQLNamedType type) {
        return switch (type) {
            case GraphQLObjectType object -> List.of(object);
            case GraphQLInterfaceType face -> Objects.requireNonNullElse(schema.getImplementations(face), List.of());
            case GraphQLUnionType union ->
                union.getTypes().stream().map(GraphQLObjectType.class::cast).toList();
            default -> List.of();
        };
    }

    private void field(GraphQLNamedType owner, GraphQLFieldDefinition mine, GraphQLFieldDefinition other) {
        String name = owner.getName() + "." + mine.getName();
        GraphQLNamedType myType = GraphQLTypeUtil.unwrapAllAs(mine.getType());
        GraphQLNamedType otherType = GraphQLTypeUtil.unwrapAllAs(other.getType());
        boolean isLeaf = GraphQLTypeUtil.isLeaf(myType);
        if (isLeaf != GraphQLTypeUtil.isLeaf(otherType)) {
            gap(name, isLeaf ? "requires a selection of subfields" : "has no subfields");
        } else if (!isLeaf) {
            output(myType, otherType);
        }
        boolean isSameType =
                GraphQLTypeUtil.simplePrint(mine.getType()).equals(GraphQLTypeUtil.simplePrint(other.getType()));
        if (!isSameType && isOneOfMany(owner)) {
            gap(
                    name,
                    "has type " + GraphQLTypeUtil.simplePrint(other.getType())
                            + " (which may conflict with a field of the same name in another type)");
        }
        for (GraphQLArgument argument : mine.getArguments()) {
            GraphQLArgument same = other.getArgument(argument.getName());
            input(name + "." + argument.getName(), argument.getType(), same == null ? null : same.getType());
        }
        for (GraphQLArgument argument : other.getArguments()) {
            boolean isNeeded = GraphQLTypeUtil.isNonNull(argument.getType()) && !argument.hasSetDefaultValue();
            if (isNeeded && mine.getArgument(argument.getName()) == null) {
                gap(name + "." + argument.getName(), "is required");
            }
        }
    }

    /// Whether an operation can ask for the type and another at the same place, where equal names need equal types.
    private boolean isOneOfMany(GraphQLNamedType type) {
        return given.getAllTypesAsList().stream()
                .filter(other -> other instanceof GraphQLInterfaceType || other instanceof GraphQLUnionType)
                .map(other -> possible(given, other))
                .anyMatch(types -> types.size() > 1 && types.contains(type));
    }

    private void input(String name, GraphQLInputType mine, @Nullable GraphQLInputType other) {
        if (other == null) {
            gap(name, "is not defined");
            return;
        }
        if (!isTaken(mine, other)) {
            gap(name, "must be " + GraphQLTypeUtil.simplePrint(other));
            return;
        }
        GraphQLNamedType type = GraphQLTypeUtil.unwrapAllAs(mine);
        if (seen.add(new Pair("input " + type.getName(), type.getName()))) {
            values(type, wanted.getType(type.getName()));
        }
    }

    /// Variables carry their type with them, so a wider one of another name does not do.
    private static boolean isTaken(GraphQLType mine, GraphQLType other) {
        if (GraphQLTypeUtil.isNonNull(other)) {
            return GraphQLTypeUtil.isNonNull(mine)
                    && isTaken(GraphQLTypeUtil.unwrapOne(mine), GraphQLTypeUtil.unwrapOne(other));
        }
        GraphQLType inner = GraphQLTypeUtil.unwrapNonNull(mine);
        if (GraphQLTypeUtil.isList(inner) && GraphQLTypeUtil.isList(other)) {
            return isTaken(GraphQLTypeUtil.unwrapOne(inner), GraphQLTypeUtil.unwrapOne(other));
        }
        return GraphQLTypeUtil.simplePrint(inner).equals(GraphQLTypeUtil.simplePrint(other));
    }

    private void values(GraphQLNamedType mine, @Nullable GraphQLType other) {
        if (mine instanceof GraphQLEnumType choices && other instanceof GraphQLEnumType others) {
            for (GraphQLEnumValueDefinition value : choices.getValues()) {
                if (others.getValue(value.getName()) == null) {
                    gap(mine.getName() + "." + value.getName(), "is not defined");
                }
            }
        } else if (mine instanceof GraphQLInputObjectType object && other instanceof GraphQLInputObjectType others) {
            for (GraphQLInputObjectField field : object.getFields()) {
                GraphQLInputObjectField same = others.getField(field.getName());
                input(mine.getName() + "." + field.getName(), field.getType(), same == null ? null : same.getType());
            }
            for (GraphQLInputObjectField field : others.getFields()) {
                boolean isNeeded = GraphQLTypeUtil.isNonNull(field.getType()) && !field.hasSetDefaultValue();
                if (isNeeded && object.getField(field.getName()) == null) {
                    gap(mine.getName() + "." + field.getName(), "is required");
                }
            }
        } else if (other == null || !other.getClass().equals(mine.getClass())) {
            gap(mine.getName(), "is a different kind of type");
        }
    }

    private void directive(GraphQLDirective mine) {
        String name = "@" + mine.getName();
        Set<DirectiveLocation> places = new LinkedHashSet<>(mine.validLocations());
        places.retainAll(IN_OPERATIONS);
        if (places.isEmpty()) {
            return;
        }
        GraphQLDirective other = wanted.getDirective(mine.getName());
        if (other == null) {
            gap(name, "is not defined");
            return;
        }
        for (DirectiveLocation place : places) {
            if (!other.validLocations().contains(place)) {
                gap(name, "is not allowed on " + place);
            }
        }
        if (mine.isRepeatable() && !other.isRepeatable()) {
            gap(name, "is not repeatable");
        }
        for (GraphQLArgument argument : mine.getArguments()) {
            GraphQLArgument same = other.getArgument(argument.getName());
            input(name + "." + argument.getName(), argument.getType(), same == null ? null : same.getType());
        }
        for (GraphQLArgument argument : other.getArguments()) {
            boolean isNeeded = GraphQLTypeUtil.isNonNull(argument.getType()) && !argument.hasSetDefaultValue();
            if (isNeeded && mine.getArgument(argument.getName()) == null) {
                gap(name + "." + argument.getName(), "is required");
            }
        }
    }
}
