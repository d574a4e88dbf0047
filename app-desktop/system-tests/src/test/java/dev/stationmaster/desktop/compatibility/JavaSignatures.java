package dev.stationmaster.desktop.compatibility;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes what compiled code can use of a type, as lines of an API baseline.
final class JavaSignatures {
    private static final Set<String> OBJECT_METHODS =
            Set.of("equals(Object): boolean", "hashCode(): int", "toString(): String");

    private JavaSignatures() {}

    static boolean isAccessible(Class<?> type) {
        return isAccessible(type.getModifiers())
                && (type.getEnclosingClass() == null || isAccessible(type.getEnclosingClass()));
    }

    private static boolean isAccessible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    static Stream<String> of(Class<?> type) {
        List<String> facts = new ArrayList<>();
        facts.add(type.isInterface() ? "interface" : "class");
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(parent -> !parent.equals(Object.class))
                .forEach(parent -> facts.add("is " + name(parent)));
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            // One line for all, so that a new abstract method fails: it would break existing implementations.
            facts.add("extensible, abstract methods " + abstractMethods(type));
        }
        Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(member -> isAccessible(member.getModifiers()) && !member.isSynthetic())
                .map(JavaSignatures::describe)
                .filter(member -> !OBJECT_METHODS.contains(member))
                .forEach(facts::add);
        return facts.stream().map(fact -> name(type) + " " + fact);
    }

    private static List<String> abstractMethods(Class<?> type) {
        return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
                .distinct()
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Method::getName)
                .sorted()
                .toList();
    }

    private static String describe(Member member) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC));
        String signature = member instanceof Field field
                ? field.getName() + ": " + name(field.getGenericType())
                : signature((Executable) member);
        return (modifiers + " " + signature).strip();
    }

    private static String signature(Executable executable) {
        String parameters = "(" + names(executable.getGenericParameterTypes()) + ")";
        String exceptions = names(executable.getGenericExceptionTypes());
        String call = executable instanceof Method method
                ? method.getName() + parameters + ": " + name(method.getGenericReturnType())
                : "new" + parameters;
        return exceptions.isEmpty() ? call : call + " throws " + exceptions;
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(JavaSignatures::name).collect(Collectors.joining(", "));
    }

    private static String name(Type type) {
        return type.getTypeName().replace("dev.stationmaster.", "").replace("java.lang.", "");
    }
}
